// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class TagCounts {
  public static Map<String, Integer> of(List<String> tags) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    if (tags == null) return counts;
    for (String tag : tags) if (tag != null) counts.merge(tag.trim(), 1, Integer::sum);
    assert counts.size() <= tags.size();
    return counts;
  }
}
