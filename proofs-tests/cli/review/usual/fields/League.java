// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** A public immutable list holds lists that the checker reads. */
public enum League {
  NORTH;
  public final List<List<String>> teams = List.of(new ArrayList<>(List.of("a")));
  public int share() { return 100 / teams.get(0).size(); }
  boolean repOK() { return teams.size() == 1 && !teams.get(0).isEmpty(); }
}
