// SPDX-License-Identifier: Apache-2.0
/** The search forgets to advance. */
public class Chain {
  private static final class Link {
    int value;
    Link next;
  }

  private Link first;

  public synchronized void add(int value) {
    Link link = new Link();
    link.value = value;
    link.next = first;
    first = link;
  }

  public synchronized boolean has(int value) {
    Link at = first;
    while (at != null) {
      if (at.value == value) return true;
    }
    return false;
  }
}
