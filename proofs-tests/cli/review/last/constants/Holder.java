// SPDX-License-Identifier: Apache-2.0
/** A private holder keeps the only object. */
public class Holder {
  private static final class Lazy { static final Holder INSTANCE = new Holder(2); }
  public static Holder instance() { return Lazy.INSTANCE; }
  private final int parts;
  private Holder(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
