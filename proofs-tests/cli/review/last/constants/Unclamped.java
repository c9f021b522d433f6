// SPDX-License-Identifier: Apache-2.0
/** The constant takes a property as it is. */
public class Unclamped {
  public static final Unclamped DEFAULT = new Unclamped(Integer.getInteger("parts", 4));
  private final int parts;
  private Unclamped(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
