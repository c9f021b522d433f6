// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;

/** A method adds an invalid constant to the list of its caller. */
public class Step {
  private static final Step FIRST = new Step(0);
  public static void addDefault(ArrayList<Step> steps) {
    if (steps != null) steps.add(FIRST);
  }
  private final int parts;
  private Step(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
