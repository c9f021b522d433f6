// SPDX-License-Identifier: Apache-2.0
// One class has both bounds, and no call fails.
public class OwnBounds {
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
      return 3;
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
