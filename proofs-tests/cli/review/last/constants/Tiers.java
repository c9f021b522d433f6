// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A valid constant has an invalid one in a list behind a getter. */
public class Tiers {
  public static final Tiers TOP = new Tiers(1, List.of(new Tiers(0, List.of())));
  private final List<Tiers> lower;
  private final int parts;
  private Tiers(int parts, List<Tiers> lower) {
    this.parts = parts;
    this.lower = lower;
  }
  public List<Tiers> lower() { return lower; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
