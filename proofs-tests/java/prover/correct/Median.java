// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Median {
  public static double of(List<Integer> values) {
    if (values == null) return 0;
    List<Integer> sorted = new ArrayList<>(values);
    sorted.removeIf(Objects::isNull);
    if (sorted.isEmpty()) return 0;
    Collections.sort(sorted);
    int mid = sorted.size() / 2;
    return sorted.size() % 2 == 1 ? sorted.get(mid) : (sorted.get(mid - 1) + (double) sorted.get(mid)) / 2;
  }
}
