// SPDX-License-Identifier: Apache-2.0
/** Visits each permutation once, so it ends after n! iterations. */
public class Orders {
  public static long derangements(int n) {
    if (n < 1 || n > 20) return 0;
    int[] order = new int[n];
    for (int i = 0; i < n; i++) order[i] = i;
    long found = 0;
    do {
      boolean moved = true;
      for (int i = 0; i < n; i++) moved &= order[i] != i;
      if (moved) found++;
    } while (next(order));
    return found;
  }

  private static boolean next(int[] a) {
    int i = a.length - 2;
    while (i >= 0 && a[i] > a[i + 1]) i--;
    if (i < 0) return false;
    int j = a.length - 1;
    while (a[j] < a[i]) j--;
    swap(a, i, j);
    for (int low = i + 1, high = a.length - 1; low < high; low++, high--) swap(a, low, high);
    return true;
  }

  private static void swap(int[] a, int i, int j) {
    int kept = a[i];
    a[i] = a[j];
    a[j] = kept;
  }
}
