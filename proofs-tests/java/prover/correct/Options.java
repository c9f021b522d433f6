// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Options {
  public static Map<String, String> of(List<String> words) {
    Map<String, String> options = new HashMap<>();
    if (words == null) return options;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word != null && word.startsWith("--") && i + 1 < words.size()) options.put(word.substring(2), words.get(++i));
    }
    return options;
  }
}
