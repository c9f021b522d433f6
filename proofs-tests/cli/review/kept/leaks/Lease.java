// SPDX-License-Identifier: Apache-2.0
/** Closing twice makes the count negative. */
public class Lease {
  private int open;

  private final class Handle implements AutoCloseable {
    public void close() { open--; }
  }

  public AutoCloseable take() {
    if (open < 5) open++;
    return new Handle();
  }

  public boolean repOK() { return open >= 0 && open <= 5; }
}
