// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A nested class gets its constant from a factory, and counts a private list of names. */
public class Level {
  private static final List<String> NAMES = List.of("low", "high");
  public static final Level LOWEST = new Level(1);
  public static Level of(int parts) { return new Level(Math.max(1, parts)); }
  public static final class Defaults {
    public static final Level HIGHEST = of(NAMES.size());
  }
  private final int parts;
  private Level(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
