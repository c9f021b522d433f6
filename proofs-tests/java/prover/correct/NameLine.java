// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.stream.*;

public class NameLine {
  public static String of(List<String> names) {
    if (names == null) return "";
    return names.stream().filter(Objects::nonNull).map(String::trim).filter(n -> !n.isEmpty()).distinct().sorted().collect(Collectors.joining(", "));
  }
}
