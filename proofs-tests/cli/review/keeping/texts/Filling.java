// SPDX-License-Identifier: Apache-2.0
// The invariant of the loop is too weak, so the proof stays open.
public class Filling {
  //@ requires a.length > 0;
  //@ ensures (\forall int j; 0 <= j && j < a.length; a[j] == j * j);
  public static void squares(int[] a) {
    //@ loop_invariant 0 <= i && i <= a.length;
    for (int i = 0; i < a.length; i++) a[i] = i * i;
  }
}
