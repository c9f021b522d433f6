// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The singleton has a public list. */
public class Registry {
  public static final Registry INSTANCE = new Registry();
  private Registry() {}
  public final List<String> names = new ArrayList<>(List.of("a"));
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
