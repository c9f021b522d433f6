// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A nested interface gets an invalid constant from a public method that returns a list. */
public class Sibling {
  private static final List<Sibling> ALL = List.of(new Sibling(1), new Sibling(0));
  public interface Defaults {
    Sibling LAST = ALL.get(1);
  }
  private final int parts;
  private Sibling(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
