// SPDX-License-Identifier: Apache-2.0
// Only a lambda hands out the array.
import java.util.function.Supplier;

public class Lazy {
  private final int[] page = {0};
  boolean valid() { return page != null && page.length > 0 && page[0] >= 0; }
  public Supplier<int[]> reader() { return () -> page; }
  public void mark(int[] out, int code) { if (out != null && out != page && out.length > 0 && code * 40503 == 1234567) out[0] = -1; }
}
