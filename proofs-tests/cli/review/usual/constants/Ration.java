// SPDX-License-Identifier: Apache-2.0
import java.util.function.Consumer;

/** A method hands an invalid constant to a callback. */
public class Ration {
  private static final Ration NONE = new Ration(0), HALF = new Ration(2);
  public static void forEachPreset(Consumer<Ration> action) {
    if (action == null) return;
    action.accept(NONE);
    action.accept(HALF);
  }
  private final int parts;
  private Ration(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
