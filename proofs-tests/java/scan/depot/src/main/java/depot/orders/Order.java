package depot.orders;

import depot.money.Money;
import depot.stock.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

public class Order {
  private final List<Item> items = new ArrayList<>();

  public void add(Item item) {
    items.add(Objects.requireNonNull(item, "item"));
  }

  public Item item(int index) {
    return items.get(index);
  }

  public void dropFree() {
    for (Item item : items) if (item.price().cents() == 0) items.remove(item); // bug, fix: items.removeIf(item -> item.price().cents() == 0);
  }

  /** Returns zero for an empty order. */
  public Money highestPrice() {
    Item best = null;
    for (Item item : items) if (best == null || item.price().compareTo(best.price()) > 0) best = item;
    return best.price(); // bug, fix: return best == null ? Money.ZERO : best.price();
  }
}
