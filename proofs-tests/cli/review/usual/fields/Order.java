// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** A builder makes objects with a public list. */
public class Order {
  public static final class Builder {
    public Order build() { return new Order(); }
  }
  private Order() {}
  public final List<String> items = new ArrayList<>(List.of("tea"));
  public int share() { return 100 / items.size(); }
  boolean repOK() { return !items.isEmpty(); }
}
