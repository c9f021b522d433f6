// SPDX-License-Identifier: Apache-2.0
// A list of natural numbers. Its constants differ from one start to the next.
class Settings {
  static class Clock {
    static final int START = (int) System.nanoTime();
  }

  static class Dice {
    static final int SEED = new java.util.Random().nextInt();
  }

  static class Flags {
    static final boolean NEGATES = Boolean.getBoolean("negates");
  }

  static class Hash {
    static final int SALT = new Object().hashCode();
  }

  static class Node {
    int key;
    Node next;
  }

  Node first;

  boolean valid() {
    return natural(first);
  }

  private static boolean natural(Node n) {
    return n == null || (n.key >= 0 && natural(n.next));
  }

  void storeStart() {
    if (first != null) first.key = Clock.START;
  }

  void storeSeed() {
    if (first != null) first.key = Dice.SEED;
  }

  void storeFlag() {
    if (first != null) first.key = Flags.NEGATES ? -1 : 0;
  }

  void storeSalt() {
    if (first != null) first.key = Hash.SALT % 8 == 5 ? -1 : 0;
  }
}
