public class SortedChain {
  private static final class Link {
    final int key;
    Link next;

    Link(int key, Link next) {
      this.key = key;
      this.next = next;
    }
  }

  private Link first;

  public boolean contains(int key) {
    Link at = first;
    while (at != null && at.key < key) at = at.next;
    return at != null && at.key == key;
  }

  public void add(int key) {
    Link before = null, at = first;
    while (at != null && at.key < key) {
      before = at;
      at = at.next;
    }
    if (at != null && at.key == key) return;
    if (before == null) first = new Link(key, at);
    else before.next = new Link(key, at);
  }

  public void removeLeast() {
    if (first != null) first = first.next;
  }

  public boolean isValid() {
    for (Link at = first; at != null && at.next != null; at = at.next)
      if (at.key >= at.next.key) return false;
    return true;
  }
}
