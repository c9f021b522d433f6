// SPDX-License-Identifier: Apache-2.0
// A list whose nodes are objects of the class.
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

public class Cell {
  private int value;
  private Cell next;
  private Cell spare;

  boolean valid() { return value >= 0 && (next == null || next.valid()); }

  private Cell take() { Cell n = next; if (n != null) { next = null; n.value = -1; } return n; }

  public void add(int v) { if (v >= 0) { Cell c = new Cell(); c.value = v; c.next = next; next = c; } }

  public Object asObject() { return take(); }

  public Optional<Cell> asOptional() { return Optional.ofNullable(take()); }

  public Cell[] asArray() { return new Cell[] {take()}; }

  public void toSpare() { spare = take(); }

  public void toSink(Consumer<Cell> c) { if (c != null) c.accept(take()); }

  public Supplier<Cell> later() { Cell n = take(); return () -> n; }

  public void drop() { take(); }

  public Cell split() { Cell n = next; next = null; return n; }

  public void skip() { if (next != null) next = next.next; }

  public void visit(Consumer<Cell> c) { if (c != null && next != null) c.accept(next); }
}
