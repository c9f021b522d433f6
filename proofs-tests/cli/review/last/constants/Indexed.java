// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** A loop from 0 fills a public map. */
public class Indexed {
  public static final Map<Integer, Indexed> BY_PARTS = new HashMap<>();
  static {
    for (int i = 0; i < 3; i++) BY_PARTS.put(i, new Indexed(i));
  }
  private final int parts;
  private Indexed(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
