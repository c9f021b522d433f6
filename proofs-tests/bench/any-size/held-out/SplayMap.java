// SPDX-License-Identifier: Apache-2.0
/** A splay tree that maps longs to ints. */
public class SplayMap {
  private class Entry {
    final long key;
    int value;
    Entry left, right;

    Entry(long key, int value) {
      this.key = key;
      this.value = value;
    }
  }

  private Entry root;

  public boolean valid() {
    return sorted(root, null, null);
  }

  private boolean sorted(Entry e, Long from, Long to) {
    if (e == null) return true;
    else if (from != null && Long.compare(e.key, from) <= 0) return false;
    else if (to != null && Long.compare(e.key, to) >= 0) return false;
    else if (!sorted(e.left, from, e.key)) return false;
    else return sorted(e.right, e.key, to);
  }

  public void put(long key, int value) {
    root = splay(root, key);
    if (root != null && root.key == key) {
      root.value = value;
      return;
    }
    Entry entry = new Entry(key, value);
    if (root != null && key < root.key) {
      entry.left = root.left;
      entry.right = root;
      root.left = null;
    } else if (root != null) {
      entry.right = root.right;
      entry.left = root;
      root.right = null;
    }
    root = entry;
  }

  public void remove(long key) {
    root = splay(root, key);
    if (root == null || root.key != key) return;
    Entry greater = root.right;
    if (root.left == null) {
      root = greater;
    } else {
      root = splay(root.left, key);
      root.right = greater;
    }
  }

  /** Brings the key to the top, or else one of its two neighbours. */
  private Entry splay(Entry e, long key) {
    if (e == null || e.key == key) return e;
    if (key < e.key) {
      Entry child = e.left;
      if (child == null) return e;
      if (key < child.key && child.left != null) {
        child.left = splay(child.left, key);
        e = zig(e);
      } else if (key > child.key && child.right != null) {
        child.right = splay(child.right, key);
        e.left = zag(child);
      }
      return zig(e);
    }
    Entry child = e.right;
    if (child == null) return e;
    if (key > child.key && child.right != null) {
      child.right = splay(child.right, key);
      e = zag(e);
    } else if (key < child.key && child.left != null) {
      child.left = splay(child.left, key);
      e.right = zig(child);
    }
    return zag(e);
  }

  private Entry zig(Entry e) {
    Entry up = e.left;
    e.left = up.right;
    up.right = e;
    return up;
  }

  private Entry zag(Entry e) {
    Entry up = e.right;
    e.right = up.left;
    up.left = e;
    return up;
  }
}
