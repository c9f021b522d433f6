// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/** Its lambdas only read, or go through the setter. */
public class Gauge {
  private int level;

  public void set(int value) {
    if (value >= 0 && value <= 10) level = value;
  }

  public IntConsumer knob() { return this::set; }

  public IntSupplier dial() { return () -> level; }

  public boolean repOK() { return level >= 0 && level <= 10; }
}
