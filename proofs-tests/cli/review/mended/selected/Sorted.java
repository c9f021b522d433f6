// SPDX-License-Identifier: Apache-2.0
// The checker is about an array, and not about a class.
public class Sorted {
  static boolean valid(int[] a) { return a == null || a.length < 2 || a[0] <= a[1]; }
  public static void first(int[] a, long[] out) { if (a != null && a.length > 0 && out != null && out.length > 0) out[0] = a[0]; }
  public static void put(int[] a, Box b) { if (b != null && b.v != null && b.v != a && b.v.length > 0) b.v[0] = 7; }
  public static class Box { int[] v; }
}
