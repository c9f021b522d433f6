// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/** An iteration over a Hashtable or ConcurrentHashMap in an order that the input chooses. It skips removed nodes. */
public final class HeapsumWalk {
  private final HeapsumNumbering table;
  private final Object[] nodes, order;
  private int index;

  /** Keeps the order of the earlier walk, if there is one and the table has the same nodes. */
  HeapsumWalk(HeapsumNumbering table, HeapsumWalk earlier) {
    this.table = table;
    nodes = table.nodes();
    if (earlier != null && earlier.nodes.length == nodes.length && earlier.covers(nodes)) {
      order = earlier.order;
    } else {
      order = table.nodes();
      HeapsumOrder.shuffle(order, table.hasKnownCodes(nodes));
    }
  }

  public boolean hasNext() {
    Object[] present = table.nodes();
    if (!covers(present)) HeapsumOrder.unknownWalk();
    if (present.length < nodes.length) while (index < order.length && !contains(present, order[index])) index++;
    return index < order.length;
  }

  /** Returns null at the end. */
  public Object next() { return hasNext() ? order[index++] : null; }

  private boolean covers(Object[] present) {
    for (Object node : present) if (!contains(nodes, node)) return false;
    return true;
  }

  private static boolean contains(Object[] all, Object node) {
    boolean isFound = false;
    for (Object one : all) isFound = either(isFound, same(one, node));
    return isFound;
  }
}
