// SPDX-License-Identifier: Apache-2.0
import java.util.function.Consumer;

/** An object with a public array leaves only through a callback. */
public class Visiting {
  public final int[] weights = {1};
  private Visiting() {}
  public static void visit(Consumer<Visiting> visitor) {
    if (visitor != null) visitor.accept(new Visiting());
  }
  public int share() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
}
