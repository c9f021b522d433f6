// SPDX-License-Identifier: Apache-2.0
// No bound promises the cast in the source.
public class WrittenCast {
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

  public <T extends Object & Named> int weigh(T item) {
    return ((Weighed) item).weight();
  }
}
