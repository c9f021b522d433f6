/** Loops with invariants, which heapsum proves for arrays of any length. */
public class Proved {
  //@ requires \forall int i, j; 0 <= i < j < a.length; a[i] <= a[j];
  //@ ensures \result >= 0 ==> a[\result] == key;
  //@ ensures \result < 0 ==> \forall int k; 0 <= k < a.length; a[k] != key;
  public static /*@ pure @*/ int search(int[] a, int key) {
    int low = 0;
    int high = a.length;
    //@ loop_invariant 0 <= low <= high <= a.length;
    //@ loop_invariant \forall int k; 0 <= k < low; a[k] < key;
    //@ loop_invariant \forall int k; high <= k < a.length; a[k] > key;
    //@ decreases high - low;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (a[middle] == key) return middle;
      if (a[middle] < key) low = middle + 1;
      else high = middle;
    }
    return -1;
  }

  //@ assigns a[*];
  //@ ensures \forall int p, q; 0 <= p < q < a.length; a[p] <= a[q];
  public static void sort(int[] a) {
    //@ loop_invariant 0 <= n <= a.length;
    //@ loop_invariant \forall int p, q; 0 <= p < q < n; a[p] <= a[q];
    for (int n = 0; n < a.length; n++) {
      //@ loop_invariant 0 <= at <= n;
      //@ loop_invariant \forall int p, q; 0 <= p < q <= n && q != at; a[p] <= a[q];
      for (int at = n; at > 0 && a[at - 1] > a[at]; at--) {
        int larger = a[at - 1];
        a[at - 1] = a[at];
        a[at] = larger;
      }
    }
  }

  //@ requires a.length > 0;
  //@ ensures \forall int k; 0 <= k < a.length; a[k] <= \result;
  //@ ensures \exists int k; 0 <= k < a.length; a[k] == \result;
  public static /*@ pure @*/ int largest(int[] a) {
    int most = a[0];
    //@ maintaining 1 <= i <= a.length;
    //@ maintaining \forall int k; 0 <= k < i; a[k] <= most;
    //@ maintaining \exists int k; 0 <= k < i; a[k] == most;
    //@ loop_writes most;
    //@ decreases a.length - i;
    for (int i = 1; i < a.length; i++)
      if (a[i] > most) most = a[i];
    return most;
  }

  //@ assigns a[*];
  //@ ensures \forall int k; 0 <= k < a.length; a[k] == \old(a[a.length - 1 - k]);
  public static void reverse(int[] a) {
    int i = 0;
    int j = a.length - 1;
    //@ loop_invariant 0 <= i && -1 <= j < a.length && j == a.length - 1 - i;
    //@ loop_invariant \forall int k; 0 <= k < a.length && (k < i || j < k); a[k] == \old(a[a.length - 1 - k]);
    //@ loop_invariant \forall int k; i <= k <= j; a[k] == \old(a[k]);
    while (i < j) {
      int first = a[i];
      a[i++] = a[j];
      a[j--] = first;
    }
  }

  //@ ensures \result == (\sum int k; 0 <= k < a.length; a[k]);
  public static /*@ pure @*/ long sum(int[] a) {
    long sum = 0;
    //@ loop_invariant 0 <= i <= a.length;
    //@ loop_invariant sum == (\sum int k; 0 <= k < i; a[k]);
    for (int i = 0; i < a.length; i++) sum += a[i];
    return sum;
  }
}
