/** A set of keys in the most obvious way. It is the reference for BalancedKeys. */
public class SortedKeys {
  private static final class Link {
    final int key;
    final Link next;

    Link(int key, Link next) {
      this.key = key;
      this.next = next;
    }
  }

  private Link first;

  public void add(int key) {
    first = with(first, key);
  }

  private static Link with(Link link, int key) {
    if (link == null || key < link.key) return new Link(key, link);
    return key == link.key ? link : new Link(link.key, with(link.next, key));
  }

  public boolean contains(int key) {
    for (Link link = first; link != null; link = link.next) if (link.key == key) return true;
    return false;
  }

  public int pollFirst() {
    if (first == null) throw new IllegalStateException();
    int key = first.key;
    first = first.next;
    return key;
  }
}
