// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A private holder has the list that a getter returns. */
public class Wedge {
  private static class Holder {
    private static final List<Wedge> ALL = List.of(new Wedge(2), new Wedge(1));
  }
  public static List<Wedge> all() { return Holder.ALL; }
  private final int parts;
  private Wedge(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
