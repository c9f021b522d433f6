// ordered safe; cut safe; last safe; fortieth violation 18; made violation 19; far inconclusive; farObject inconclusive; farText inconclusive
/** Arrays and texts of any length, where the first elements decide; and their like that fail for a long one. */
class Lengths {
  static void ordered(String a, String b) {
    if (a == null || b == null || a.length() > 1 || b.length() > 1) return;
    assert (a.compareTo(b) == 0) == a.equals(b);
  }
  static void cut(String s) {
    if (s == null || s.length() > 1) return;
    assert s.replace(' ', '_').indexOf(' ') < 0;
  }
  static int last(String s, byte[] a) {
    if (s == null || s.length() > 1 || a == null || a.length == 0) return 0;
    assert s.compareTo("b") != 0 || s.equals("b");
    return a[a.length - 1];
  }

  static void fortieth(int[] a) { assert a == null || a.length < 40 || a[39] != 7; }
  static void made(int n) { if (n < 9 || n > 9) return; int[] a = new int[n]; a[8] = 1; assert a[8] == 0; }
  static void far(int[] a) { assert a == null || a.length < 500 || a[499] != 7; }
  static void farObject(Object[] a) { assert a == null || a.length < 500 || a[499] != null; }
  static void farText(String s) { assert s == null || s.length() != 500; }
}
