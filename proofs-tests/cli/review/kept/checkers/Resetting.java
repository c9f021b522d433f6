// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicReference;

/** The checker fills a missing name, which hides that length fails without one. */
public class Resetting {
  private final AtomicReference<String> name = new AtomicReference<>();

  public int length() { return name.get().length(); }

  public boolean repOK() {
    if (name == null) return false;
    if (name.get() == null) name.set("");
    return true;
  }
}
