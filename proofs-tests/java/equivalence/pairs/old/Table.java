class Table {
  static int sum(int[] a) { int s = 0; for (int i = 0; i < a.length; i++) s += a[i]; return s; }
  static void reverse(int[] a) { for (int i = 0, j = a.length - 1; i < j; i++, j--) { int t = a[i]; a[i] = a[j]; a[j] = t; } }
  static int[] doubled(int[] a) { int[] b = new int[a.length]; for (int i = 0; i < a.length; i++) b[i] = 2 * a[i]; return b; }
  static void clear(Object[] a) { for (int i = 0; i < a.length; i++) a[i] = null; }
  static int max(int[] a) { int m = a[0]; for (int x : a) if (x > m) m = x; return m; }
  static void shift(int[] from, int[] to) { if (from.length == to.length) for (int i = 1; i < to.length; i++) to[i] = from[i - 1]; }
  static void swap(int[] a, int i, int j) { int t = a[i]; a[i] = a[j]; a[j] = t; }
  static int[] same(int[] a) { return a.length == 0 ? a : a.clone(); }
  static int indexOf(int[] a, int x) { for (int i = 0; i < a.length; i++) if (a[i] == x) return i; return -1; }
  static int middle(int[] a) { return (a[0] + a[1]) / 2; }
}
