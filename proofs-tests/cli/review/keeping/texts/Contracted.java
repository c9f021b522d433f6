// SPDX-License-Identifier: Apache-2.0
// A list with a checker and a contract. The proof for every size does not take the contract.
public class Contracted {
  static class Node {
    int key;
    /*@ nullable @*/ Node next;
  }

  /*@ nullable @*/ Node first;

  /*@ pure @*/ boolean valid() {
    return natural(first);
  }

  /*@ pure @*/ static boolean natural(/*@ nullable @*/ Node n) {
    return n == null || (n.key >= 0 && natural(n.next));
  }

  //@ ensures \result >= 0;
  //@ ensures first == \old(first);
  public int last() {
    int key = 0;
    for (Node n = first; n != null; n = n.next) key = n.key;
    return key;
  }
}
