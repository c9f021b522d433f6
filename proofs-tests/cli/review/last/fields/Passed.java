// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** Each constant of the enum gets an immutable list for its public field. */
public enum Passed {
  SHORT(List.of("a")),
  LONG(List.of("a", "b"));
  public final List<String> names;
  Passed(List<String> names) { this.names = names; }
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
