// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A private holder has the list that a getter returns, with an invalid object. */
public class Slice {
  private static class Holder {
    private static final List<Slice> ALL = List.of(new Slice(0), new Slice(1));
  }
  public static List<Slice> all() { return Holder.ALL; }
  private final int parts;
  private Slice(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
