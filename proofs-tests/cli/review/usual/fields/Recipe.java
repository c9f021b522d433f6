// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A public field has an immutable copy of a list. */
public class Recipe {
  public final List<String> steps;
  public Recipe(String first) { steps = List.of(first == null ? "mix" : first); }
  public int share() { return 100 / steps.size(); }
  boolean repOK() { return steps != null && !steps.isEmpty(); }
}
