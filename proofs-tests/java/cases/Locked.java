// bump violation 4
/** A lock may be null. */
class Locked {
  static int bump(Object guard, int n) { synchronized (guard) { return n + 1; } }
}
