// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class ByDomain {
  public static Map<String, List<String>> of(Set<String> addresses) {
    Map<String, List<String>> groups = new TreeMap<>();
    if (addresses == null) return groups;
    for (String address : addresses) {
      if (address == null) continue;
      String domain = address.substring(address.lastIndexOf('@') + 1);
      if (!groups.containsKey(domain)) groups.put(domain, new ArrayList<>());
      groups.get(domain).add(address);
    }
    return groups;
  }
}
