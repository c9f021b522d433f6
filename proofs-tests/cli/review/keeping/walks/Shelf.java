// SPDX-License-Identifier: Apache-2.0
// Each item has two bounds of the program, and only one class has both. No call fails.
public class Shelf<T extends Shelf.Named & Shelf.Weighed> {
  public interface Named {
    String name();
  }

  public interface Weighed {
    int weight();
  }

  public static final class Label implements Named {
    public String name() {
      return "label";
    }
  }

  public static final class Parcel implements Named, Weighed {
    public String name() {
      return "parcel";
    }

    public int weight() {
      return 1;
    }
  }

  private int total;

  public void put(T item) {
    total += item.weight();
  }
}
