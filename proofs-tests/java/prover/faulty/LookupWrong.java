// SPDX-License-Identifier: Apache-2.0
// LookupWrong fails: the sum overflows for more than 2^30 elements.
import java.util.*;

public class LookupWrong {
  public static int of(List<Integer> sorted, int wanted) {
    if (sorted == null) return -1;
    int low = 0, high = sorted.size() - 1;
    while (low <= high) {
      int middle = (low + high) / 2;
      Integer here = sorted.get(middle);
      if (here == null || here < wanted) low = middle + 1;
      else if (here > wanted) high = middle - 1;
      else return middle;
    }
    return -1;
  }
}
