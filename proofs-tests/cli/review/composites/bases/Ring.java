// SPDX-License-Identifier: Apache-2.0
// A ring that is its own header, as an intrusive list is.
class Link { Link next; Link previous; }
public class Ring extends Link {
  public boolean valid() { return next != null && previous != null && next.previous == this && previous.next == this; }
  public void clear() { next = this; previous = this; }
}
