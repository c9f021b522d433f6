// SPDX-License-Identifier: Apache-2.0
import java.util.logging.Logger;

/** The checker and the method use one logger. */
public class Warning {
  private static final Logger LOG = Logger.getLogger("cells");
  private final int[] cells = new int[3];
  public void reset() {
    LOG.fine("reset");
    cells[0] = 0;
  }
  boolean repOK() {
    if (cells[0] < 0) {
      LOG.warning("negative");
      return false;
    }
    return true;
  }
}
