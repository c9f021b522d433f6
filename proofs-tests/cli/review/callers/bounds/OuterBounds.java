// SPDX-License-Identifier: Apache-2.0
// The bounds are those of the outer class, and reach the parameter through a second variable. No call fails.
public class OuterBounds<T extends OuterBounds.Named & OuterBounds.Weighed> {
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

  public class Scale {
    public <U extends T> int weigh(U item) {
      return item.weight();
    }
  }
}
