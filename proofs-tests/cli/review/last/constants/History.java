// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The singleton keeps a private list and its size. */
public class History {
  public static final History INSTANCE = new History();
  private History() {}
  private final List<String> lines = new ArrayList<>();
  private int size;
  public void clear() {
    lines.clear();
    size = 0;
  }
  boolean repOK() { return size == lines.size(); }
}
