import java.util.HashMap;
import java.util.Map;

public class RecentCache<K, V> {
  private static final int CAPACITY = 3;

  private static final class Node<K, V> {
    K key;
    V value;
    Node<K, V> older, newer;
  }

  private final Map<K, Node<K, V>> nodes = new HashMap<>();
  private Node<K, V> oldest, newest;

  public V get(K key) {
    Node<K, V> node = nodes.get(key);
    if (node == null) return null;
    unlink(node);
    append(node);
    return node.value;
  }

  public void put(K key, V value) {
    Node<K, V> old = nodes.remove(key);
    if (old != null) unlink(old);
    if (nodes.size() == CAPACITY) unlink(nodes.remove(oldest.key));
    Node<K, V> node = new Node<>();
    node.key = key;
    node.value = value;
    nodes.put(key, node);
    append(node);
  }

  private void unlink(Node<K, V> node) {
    if (node.older == null) oldest = node.newer;
    else node.older.newer = node.newer;
    if (node.newer == null) newest = node.older;
    else node.newer.older = node.older;
  }

  private void append(Node<K, V> node) {
    node.older = newest;
    node.newer = null;
    if (newest == null) oldest = node;
    else newest.newer = node;
    newest = node;
  }

  boolean repOK() {
    int count = 0;
    Node<K, V> last = null;
    for (Node<K, V> at = oldest; at != null; last = at, at = at.newer)
      if (at.older != last || nodes.get(at.key) != at || ++count > CAPACITY) return false;
    return last == newest && count == nodes.size();
  }
}
