// SPDX-License-Identifier: Apache-2.0
/** A reference to a private method lets callers release more than they took. */
public class Permits {
  private int taken;

  public Runnable acquire() {
    if (taken < 5) taken++;
    return this::release;
  }

  private void release() { taken--; }

  public boolean repOK() { return taken >= 0 && taken <= 5; }
}
