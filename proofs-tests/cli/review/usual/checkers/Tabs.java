// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** The checker looks a key up in a hash map. */
public class Tabs {
  private final Map<Integer, String> titles = new HashMap<>();
  private int current;
  public Tabs() { titles.put(0, "home"); }
  public void show(int tab) { if (titles.containsKey(tab)) current = tab; }
  boolean repOK() { return titles.containsKey(current); }
}
