// SPDX-License-Identifier: Apache-2.0
// The class with both bounds weighs nothing, so the division behind the cast fails.
public class ZeroWeight {
  public interface Named {
    int id();
  }

  public interface Weighed {
    int weight();
  }

  public static final class Box implements Named, Weighed {
    public int id() {
      return 1;
    }

    public int weight() {
      return 0;
    }
  }

  public static final class Label implements Named {
    public int id() {
      return 2;
    }
  }

  public <T extends Named & Weighed> int share(T item) {
    return 6 / item.weight();
  }
}
