// SPDX-License-Identifier: Apache-2.0
// BreadcrumbWrong fails: a list of nulls leaves the builder empty.
import java.util.*;

public class BreadcrumbWrong {
  public static String of(List<String> steps) {
    if (steps == null) return "";
    StringBuilder out = new StringBuilder();
    for (String step : steps) if (step != null) out.append(step).append('/');
    if (!steps.isEmpty()) out.setLength(out.length() - 1);
    return out.toString();
  }
}
