// SPDX-License-Identifier: Apache-2.0
// Two counters that must agree. The methods are inherited, or reached through a bridge.
import java.util.function.Consumer;

public class Window extends Counting<Object> implements Consumer<Object> {
  boolean valid() { return opened == closed; }

  public void accept(Object o) { opened++; last = o.hashCode(); closed++; }
  public void soundly(Object o) { last = o.hashCode(); opened++; closed++; }
}

class Counting<E> {
  int opened, closed, last;

  public void note(E e) { opened++; last = e.hashCode(); closed++; }
}
