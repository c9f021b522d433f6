// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A getter returns an invalid constant in a list of an interface. */
public class EvenSplit implements Split {
  private static final EvenSplit NONE = new EvenSplit(0), HALF = new EvenSplit(2);
  public static List<Split> presets() { return List.of(NONE, HALF); }
  private final int parts;
  private EvenSplit(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
