// SPDX-License-Identifier: Apache-2.0
// WordCountsWrong fails: the 501st distinct word has no count.
import java.util.*;

public class WordCountsWrong {
  public static Map<String, Integer> of(List<String> words) {
    Map<String, Integer> counts = new HashMap<>();
    if (words == null) return counts;
    for (String word : words) {
      if (!counts.containsKey(word)) {
        if (counts.size() < 500) counts.put(word, 0);
      }
      counts.put(word, counts.get(word) + 1);
    }
    return counts;
  }
}
