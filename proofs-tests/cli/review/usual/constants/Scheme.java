// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A lookup in a private map returns a constant. */
public class Scheme {
  private static final Map<Integer, Scheme> BY_CODE = new HashMap<>();
  static {
    for (int code = 0; code < 2; code++) BY_CODE.put(code, new Scheme(code + 1));
  }
  public static Optional<Scheme> first() { return Optional.ofNullable(BY_CODE.get(0)); }
  private final int parts;
  private Scheme(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
