// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The prover needs little work for these methods, and the search and induction need much. */
public final class EasyProofs {
  private EasyProofs() {}

  public static int spellings(String a, String b) {
    if (a == null || b == null) return 0;
    Map<String, Integer> all = new HashMap<>();
    all.put(a + b, 1);
    all.put(b.trim(), 2);
    all.put(a.toUpperCase(), 3);
    return all.size();
  }

  public static String table(long a, long b, int n) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < n; i++) text.append(a * i).append(',').append(b / 7);
    return text.toString();
  }

  public static int squares(int[] numbers) {
    if (numbers == null) return 0;
    List<Integer> all = new ArrayList<>();
    for (int x : numbers) {
      all.add(x * x);
      if (x % 3 == 1) all.add(x);
    }
    return all.size();
  }
}
