// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntConsumer;

/** The callback cannot end a loop whose index stays. */
public class Each {
  private final int[] items = {1, 2};

  public void visit(IntConsumer action) {
    for (int i = 0; i < items.length; ) action.accept(items[i]);
  }
}
