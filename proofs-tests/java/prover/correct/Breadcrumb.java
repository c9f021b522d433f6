// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Breadcrumb {
  public static String of(List<String> steps) {
    if (steps == null) return "";
    StringBuilder out = new StringBuilder();
    for (String step : steps) if (step != null) out.append(step).append('/');
    if (out.length() > 0) out.setLength(out.length() - 1);
    return out.toString();
  }
}
