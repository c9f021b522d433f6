// The comment before a method is its right verdict, model-labelled.
class Table {
  // equivalent
  static int sum(int[] a) { int s = 0; for (int i = a.length; i > 0; ) s += a[--i]; return s; }
  // equivalent
  static void reverse(int[] a) { int[] b = a.clone(); for (int i = 0; i < a.length; i++) a[i] = b[a.length - 1 - i]; }
  // equivalent
  static int[] doubled(int[] a) { int[] b = a.clone(); for (int i = 0; i < b.length; i++) b[i] += b[i]; return b; }
  // equivalent
  static void clear(Object[] a) { java.util.Arrays.fill(a, null); }
  // equivalent
  static int max(int[] a) { int m = a[0]; for (int i = 1; i < a.length; i++) m = Math.max(m, a[i]); return m; }
  // different only under aliasing
  static void shift(int[] from, int[] to) { if (from.length == to.length) for (int i = to.length - 1; i > 0; i--) to[i] = from[i - 1]; }
  // different only under aliasing, of indices
  static void swap(int[] a, int i, int j) { a[i] += a[j]; a[j] = a[i] - a[j]; a[i] -= a[j]; }
  // different only in the heap: the result is not the argument
  static int[] same(int[] a) { return a.clone(); }
  // different
  static int indexOf(int[] a, int x) { int at = -1; for (int i = 0; i < a.length; i++) if (a[i] == x) at = i; return at; }
  // different
  static int middle(int[] a) { return a[0] + (a[1] - a[0]) / 2; }
}
