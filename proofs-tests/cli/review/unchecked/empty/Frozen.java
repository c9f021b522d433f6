// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;

public class Frozen {
  private final ArrayDeque<String> items = new ArrayDeque<>();

  public void push(String item) { items.push(item); }

  public void clear() { throw new UnsupportedOperationException(); }

  public void drop() { items.pop(); }
}
