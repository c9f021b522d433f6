// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A nested class returns a private list of the class, with an invalid object. */
public class Dose {
  private static final List<Dose> STANDARD = List.of(new Dose(0), new Dose(2));
  public static Dose of(int parts) { return new Dose(Math.max(1, parts)); }
  public static final class Presets {
    public static List<Dose> standard() { return STANDARD; }
  }
  private final int parts;
  private Dose(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
