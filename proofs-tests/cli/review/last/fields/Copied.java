// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** Each constant of the enum has an immutable copy in a public field. */
public enum Copied {
  SHORT(List.of("a")),
  LONG(List.of("a", "b"));
  public final List<String> names;
  Copied(List<String> names) { this.names = List.copyOf(names); }
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
