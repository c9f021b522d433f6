// SPDX-License-Identifier: Apache-2.0
// Further bounds of a variable of the class, and of one with type arguments.
import java.util.List;
import java.util.RandomAccess;

public class Batch<T extends Batch.Named & Batch.Priced> {
  public interface Named { int id(); }

  public interface Priced { int price(); }

  public static final class Op { int cost; }

  private T item;

  public Batch(T item) { this.item = item; }

  public int price() { return item == null ? 0 : item.price(); }

  public static int priceOf(Batch<?> batch) { return batch == null ? 0 : batch.price(); }

  public static <C extends RandomAccess & List<Op>> int firstCost(C ops) {
    return ops == null || ops.isEmpty() || ops.get(0) == null ? 0 : ops.get(0).cost;
  }

  public static <C extends RandomAccess & List<Op>> Op firstOfAny(C ops) { return ops == null ? null : ops.get(0); }
}
