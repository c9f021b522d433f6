// SPDX-License-Identifier: Apache-2.0
// OptionsWrong fails: the last word may be an option.
import java.util.*;

public class OptionsWrong {
  public static Map<String, String> of(List<String> words) {
    Map<String, String> options = new HashMap<>();
    if (words == null) return options;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (word != null && word.startsWith("--")) options.put(word.substring(2), words.get(++i));
    }
    return options;
  }
}
