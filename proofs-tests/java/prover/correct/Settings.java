// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Settings {
  public static Map<String, String> of(List<String> lines) {
    Map<String, String> all = new LinkedHashMap<>();
    if (lines == null) return all;
    for (String line : lines) {
      if (line == null || line.startsWith("#")) continue;
      int equals = line.indexOf('=');
      if (equals > 0) all.put(line.substring(0, equals).trim(), line.substring(equals + 1).trim());
    }
    return all;
  }
}
