// Loops in methods that take a lambda. Only the last one is wrong.
import java.util.function.*;
public class Pump {
  public static void await(BooleanSupplier ready) {
    while (!ready.getAsBoolean()) { }
  }
  public static int skipBlanks(IntSupplier input) {
    int c = input.getAsInt();
    while (c == ' ') c = input.getAsInt();
    return c;
  }
  public static void each(int[] items, IntConsumer action) {
    int i = 0;
    while (i < items.length) {
      if (items[i] < 0) continue;
      action.accept(items[i++]);
    }
  }
}
