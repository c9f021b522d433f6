// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.List;

/** Each constant of the enum has a public list of fixed size. */
public enum Aliases {
  YES("y"),
  NO("n");
  public final List<String> names;
  Aliases(String... names) { this.names = Arrays.asList(names); }
  public int width() { return names.get(0).length(); }
  boolean repOK() { return names != null && !names.isEmpty() && names.get(0) != null; }
}
