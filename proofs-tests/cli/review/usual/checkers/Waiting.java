// SPDX-License-Identifier: Apache-2.0
import java.util.Iterator;
import java.util.LinkedList;

/** The checker walks a linked list with an iterator. */
public class Waiting {
  private final LinkedList<String> names = new LinkedList<>();
  public void serve() { names.poll(); }
  boolean repOK() {
    for (Iterator<String> it = names.iterator(); it.hasNext();)
      if (it.next() == null) return false;
    return true;
  }
}
