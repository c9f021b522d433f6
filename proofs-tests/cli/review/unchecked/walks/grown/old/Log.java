// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

public class Log {
  private int[] lines = new int[2];
  private int count;

  public void add(int line) {
    if (count == lines.length) lines = new int[2 * count];
    lines[count++] = line;
  }

  public int drop() { return count == 0 ? -1 : lines[--count]; }
}
