// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A selection whose clear is documented to need a selected value. */
public class Outcome {
  private boolean selected;
  private int value;

  public void select(int value) {
    this.value = value;
    selected = true;
  }

  /**
   * Drops the selection.
   *
   * @throws NoSuchElementException if nothing is selected
   */
  public int clear() {
    if (!selected) throw new NoSuchElementException();
    selected = false;
    return value;
  }
}
