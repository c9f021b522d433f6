/** The prover's rules for contracts. Each method with Open in its name fails, but only on an array beyond the bounds. */
class Clauses {
  int count, other;

  //@ requires \forall int k; 0 <= k < a.length; a[k] > 0;
  static void instance(int[] a) { for (int i = 0; i < a.length; i++) assert a[i] > 0; }
  //@ requires \forall int k; 0 <= k < a.length - 1; a[k] > 0;
  static void outsideOpen(int[] a) { for (int i = 70; i < a.length; i++) assert a[i] > 0; }
  //@ requires n <= a.length && (\forall int k; 0 <= k < n; a[k] > 0);
  static void otherRangeOpen(int[] a, int n) { if (a.length <= 70) return; if (n > 70) assert a[70] > 0; else assert a[70] >= 0; }
  //@ requires b || (\forall int k; 0 <= k < a.length; a[k] > 0);
  static void otherPathOpen(int[] a, boolean b) { if (a.length > 70) assert a[70] > 0; }
  //@ requires \forall int k; 0 <= k < a.length; a[k] > 0;
  static void overwrittenOpen(int[] a, int[] b) { if (a.length > 70 && b.length > 70) { b[70] = 0; assert a[70] > 0; } }
  //@ requires \exists int k; 0 <= k < a.length; a[k] > 0;
  static void existsOpen(int[] a) { if (a.length > 70) assert a[70] > 0; }
  //@ ensures \forall int k; 70 <= k < a.length; a[k + 1] == a[k + 1];
  static void throwsOpen(int[] a) {}

  private static /*@ pure @*/ int upTo(int n) { int i = 0; while (i < n) i++; return i; }
  //@ requires \forall int k; 0 <= k < a.length; a[k] == upTo(k);
  static void loopInBodyOpen(int[] a) { if (a.length > 70) assert a[70] != 70; }

  //@ ensures \result == (\sum int k; 0 <= k < a.length; a[k]);
  static long sumDown(int[] a) {
    long sum = 0;
    //@ loop_invariant sum == (\sum int k; i <= k < a.length; a[k]);
    for (int i = a.length; i > 0; i--) sum += a[i - 1];
    return sum;
  }
  static void summandChangesOpen(int[] a) {
    long sum = 0;
    //@ loop_invariant sum == (\sum int k; 0 <= k < i; a[k]);
    for (int i = 0; i < a.length; i++) { sum += a[i]; if (i == 70) a[5] = 0; }
  }
  //@ ensures (\sum int k; 70 <= k < a.length; a[k]) == 0;
  static void sumOpen(int[] a) {}

  static void each(int[] a) { int n = 0; /*@ maintaining n == -\count; @*/ for (int x : a) n--; }
  static void afterEachOpen(int[] a) { /*@ maintaining \count >= 0; @*/ for (int x : a) continue; assert a.length < 70; }
  static void noIterationOpen(int[] a, int[] b) { /*@ maintaining \count >= 0; @*/ for (int x : b) continue; assert a.length < 70 || b.length > 0; }
  static void entryOpen(int[] a) { /*@ maintaining a.length < 70; @*/ for (int i = 0; i < a.length; i++) continue; }
  static void stepOpen(int[] a) { /*@ maintaining i < 70; @*/ for (int i = 0; i < a.length; i++) continue; }
  static void bodyOpen(int[] a) { /*@ maintaining i >= 0; @*/ for (int i = 0; i < a.length; i++) assert i < 70; }
  static void variantOpen(int[] a) { /*@ decreases 70 - i; @*/ for (int i = 0; i < a.length; i++) continue; }
  static void innerOpen(int[] a) {
    for (int i = 0; i < a.length; i++) {
      if (i == 0) /*@ maintaining i >= 0; @*/ while (true) break;
      assert i < 70;
    }
  }

  //@ ensures \forall int k; 1 <= k < a.length; a[k] == \old(a[k]);
  static void old(int[] a) { if (a.length > 70) a[0] = 0; }
  //@ ensures \forall int k; 1 <= k < a.length; a[k] == \old(a[k]);
  static void oldOpen(int[] a) { if (a.length > 70) a[70] = 0; }

  //@ assigns count, a[*];
  void frame(int[] a) { for (int i = 0; i < a.length; i++) a[i] = count++; }
  //@ assigns count;
  void fieldOpen(int[] a) { for (int i = 70; i < a.length; i++) other++; }
  //@ assigns count;
  void objectOpen(int[] a, Clauses c) { for (int i = 70; i < a.length; i++) c.count++; }
  //@ assigns a[*];
  static void arrayOpen(int[] a, int[] b) { for (int i = 70; i < b.length; i++) b[i] = 0; }
  //@ requires a.length > 0;
  //@ assigns a[0];
  static void elementOpen(int[] a) { if (a.length > 70) a[70] = 0; }
}
