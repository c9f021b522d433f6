// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;

public class Peeked {
  private final ArrayDeque<String> items = new ArrayDeque<>();

  public void push(String item) { items.push(item); }

  public String top() { if (items.isEmpty()) throw new IllegalStateException(); return items.peek(); }

  @Override public String toString() { return "top: " + top(); }
}
