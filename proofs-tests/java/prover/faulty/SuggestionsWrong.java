// SPDX-License-Identifier: Apache-2.0
// SuggestionsWrong fails: 21 to 24 words are found.
import java.util.*;
import java.util.stream.*;

public class SuggestionsWrong {
  public static List<String> of(Collection<String> words, String prefix) {
    if (words == null || prefix == null) return List.of();
    List<String> found = words.stream().filter(w -> w != null && w.startsWith(prefix)).sorted().collect(Collectors.toList());
    return found.size() > 20 ? found.subList(0, 25) : found;
  }
}
