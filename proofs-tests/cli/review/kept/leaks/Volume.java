// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntConsumer;

/** The lambda stores a level without the test that the setter has. */
public class Volume {
  private int level;

  public void set(int value) {
    if (value >= 0 && value <= 10) level = value;
  }

  public IntConsumer knob() { return value -> level = value; }

  public boolean repOK() { return level >= 0 && level <= 10; }
}
