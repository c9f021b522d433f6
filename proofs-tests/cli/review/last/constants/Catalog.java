// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A getter returns a private list with an invalid object. */
public class Catalog {
  private static final List<Catalog> ALL = List.of(new Catalog(0), new Catalog(1));
  public static List<Catalog> all() { return ALL; }
  private final int parts;
  private Catalog(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
