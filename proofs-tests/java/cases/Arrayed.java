// fitting safe; made safe; streamed inconclusive; mixed violation 21; given violation 25; absent violation 29
import java.util.ArrayList;

/** The elements of a list fit a new array of their type. */
class Arrayed {
  static class Item {}

  static Item[] fitting(ArrayList<Item> all) {
    return all == null ? null : all.toArray(new Item[0]);
  }

  static Item[] made(ArrayList<Item> all) {
    return all == null ? null : all.toArray(Item[]::new);
  }

  static Item[] streamed(ArrayList<Item> all) {
    return all == null ? null : all.stream().toArray(Item[]::new);
  }

  static Item[] mixed(ArrayList<Object> all) {
    return all == null ? null : all.toArray(new Item[0]);
  }

  static Object[] given(ArrayList<Item> all, boolean texts) {
    return all == null ? null : all.toArray(texts ? new String[0] : new Item[0]);
  }

  static Item[] absent(ArrayList<Item> all) {
    return all.toArray(new Item[0]);
  }
}
