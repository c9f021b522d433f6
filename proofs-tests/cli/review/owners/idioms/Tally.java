// SPDX-License-Identifier: Apache-2.0
// A count that lambdas change. A lambda holds this tally, or another one.
public class Tally {
  private int count;
  private Tally next;

  boolean valid() { return count >= 0; }

  private static void twice(Runnable step) { step.run(); step.run(); }

  public void link(Tally other) { next = other; }
  public void raise() { twice(() -> { if (count < 100) count++; }); }
  public void lower() { twice(() -> count--); }
  public void lowerNext() { Tally t = next; if (t != null && t != this) twice(() -> t.count--); }
}
