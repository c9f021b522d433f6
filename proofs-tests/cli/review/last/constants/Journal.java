// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The constant of the enum keeps a private list and its size. */
public enum Journal {
  INSTANCE;
  private final List<String> lines = new ArrayList<>();
  private int size;
  public void clear() {
    lines.clear();
    size = 0;
  }
  boolean repOK() { return size == lines.size(); }
}
