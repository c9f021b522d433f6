// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A lookup in a private map returns an invalid constant. */
public class Plan {
  private static final Map<Integer, Plan> BY_CODE = new HashMap<>();
  static {
    for (int code = 0; code < 2; code++) BY_CODE.put(code, new Plan(code));
  }
  public static Optional<Plan> first() { return Optional.ofNullable(BY_CODE.get(0)); }
  private final int parts;
  private Plan(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
