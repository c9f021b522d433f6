// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Overrides {
  public static Map<String, String> of(Map<String, String> given) {
    Map<String, String> all = new HashMap<>(Map.of("mode", "fast", "lang", "en"));
    if (given != null) given.forEach((k, v) -> { if (v != null) all.put(k, v); });
    assert all.get("mode") != null;
    return Collections.unmodifiableMap(all);
  }
}
