// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A getter collects the private constants through a helper, and the first is invalid. */
public class Portion {
  private static final Portion[] TABLE = {new Portion(0), new Portion(1)};
  private static Portion at(int index) { return TABLE[index]; }
  public static List<Portion> common() { return List.of(at(0), at(1)); }
  private final int parts;
  private Portion(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
