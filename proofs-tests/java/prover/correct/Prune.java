// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Prune {
  public static int of(List<String> names) {
    if (names == null) return 0;
    int removed = 0;
    for (Iterator<String> all = names.iterator(); all.hasNext(); ) {
      String name = all.next();
      if (name == null || name.isBlank()) {
        all.remove();
        removed++;
      }
    }
    return removed;
  }
}
