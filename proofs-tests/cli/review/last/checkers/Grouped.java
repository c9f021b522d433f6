// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** Only the checker fills a list in a static object of the program. */
public class Grouped {
  private static final class Registry { final List<Integer> scales = new ArrayList<>(); }
  private static final Registry REGISTRY = new Registry();
  private int count;
  public int scaled() { return count / REGISTRY.scales.size(); }
  boolean repOK() {
    if (REGISTRY.scales.isEmpty()) REGISTRY.scales.add(10);
    return count >= 0;
  }
}
