// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker collects its complaints in a list of its own. */
public class Scratch {
  private int low, high;

  public void widen(int x) {
    if (x < low) low = x;
    if (x > high) high = x;
  }

  public boolean repOK() {
    List<String> errors = new ArrayList<>();
    if (low > high) errors.add("low " + low + " is above " + high);
    return errors.isEmpty();
  }
}
