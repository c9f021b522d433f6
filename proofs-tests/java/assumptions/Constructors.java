// emptyBranch violation 8; switched safe; chained safe; counted violation 35
/** What a constructor checks follows from the value flow of each of its paths. */
class Constructors {
  static final class EmptyBranch {
    private final long n;
    EmptyBranch(long n) { if (n == 0) {} this.n = n; }
  }
  static long emptyBranch(EmptyBranch e) { return e == null ? 0 : 1 / e.n; }

  static final class Switched {
    private final long n;
    Switched(int kind) {
      switch (kind) {
        case 0: n = 2; break;
        case 1: n = 3; break;
        default: throw new IllegalArgumentException();
      }
    }
  }
  static long switched(Switched s) { return s == null ? 0 : 1 / s.n; }

  static final class Chained {
    private final long low, high;
    Chained(long n) { if (n <= 0) throw new IllegalArgumentException(); low = high = n; }
  }
  static long chained(Chained c) { return c == null ? 0 : c.high / c.low; }

  static final class Counted {
    private final long n;
    Counted(int k) {
      if (k == 0) throw new IllegalArgumentException();
      n = ++k;
    }
  }
  static long counted(Counted c) { return c == null ? 0 : 1 / c.n; }
}
