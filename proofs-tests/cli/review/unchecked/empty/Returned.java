// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;

public class Returned {
  private final ArrayDeque<String> items = new ArrayDeque<>();

  public void push(String item) { items.push(item); }

  @Override public String toString() { return items.getFirst(); }
}
