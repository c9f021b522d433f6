// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** Each constant of the enum has a public list. */
public enum Team {
  RED,
  BLUE;
  public final List<String> names = new ArrayList<>(List.of("a"));
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
