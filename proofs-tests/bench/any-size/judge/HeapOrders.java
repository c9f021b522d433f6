// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Keys for a shape such that no child has a smaller key than its parent. All keys are even. */
final class HeapOrders {
  private static final int UNSET = Integer.MAX_VALUE;

  private HeapOrders() {}

  static Input equal(Input shape) {
    return filled(shape, 0);
  }

  /** Returns every order of distinct keys. */
  static List<Input> all(Input shape) {
    List<Input> orders = new ArrayList<>();
    extend(filled(shape, UNSET), 0, orders);
    return orders;
  }

  /** Returns one order, in which keys may repeat. A parent precedes its children, so its key is known first. */
  static Input random(Input shape, Random random) {
    Input heap = shape.copy();
    for (int node = 0; node < heap.nodes; node++) {
      int least = node == 0 ? -8 : heap.get(heap.get(node, Input.PARENT), Input.KEY);
      heap.set(node, Input.KEY, least + 2 * random.nextInt(8));
    }
    return heap;
  }

  private static void extend(Input partial, int placed, List<Input> orders) {
    if (placed == partial.nodes) orders.add(partial);
    for (int node = 0; node < partial.nodes; node++) {
      boolean isReady = node == 0 || partial.get(partial.get(node, Input.PARENT), Input.KEY) != UNSET;
      if (isReady && partial.get(node, Input.KEY) == UNSET) {
        extend(partial.with(node, Input.KEY, 2 * placed - 4), placed + 1, orders);
      }
    }
  }

  private static Input filled(Input shape, int key) {
    Input heap = shape.copy();
    for (int node = 0; node < heap.nodes; node++) heap.set(node, Input.KEY, key);
    return heap;
  }
}
