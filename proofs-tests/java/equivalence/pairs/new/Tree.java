// The comment before a method is its right verdict, model-labelled.
class Tree {
  int key;
  Tree left, right;

  // equivalent
  static boolean find(Tree t, int k) { while (t != null && t.key != k) t = t.key > k ? t.left : t.right; return t != null; }
  // equivalent
  int least() { Tree at = this; while (at.left != null) at = at.left; return at.key; }
  // equivalent
  static Tree insert(Tree t, int k) {
    Tree leaf = new Tree(); leaf.key = k;
    if (t == null) return leaf;
    for (Tree at = t; at.key != k; at = k < at.key ? at.left : at.right)
      if (k < at.key && at.left == null) at.left = leaf;
      else if (k > at.key && at.right == null) at.right = leaf;
    return t;
  }
  // equivalent
  void flip() { if (left == right) return; Tree l = left, r = right; right = l; left = r; }
  // equivalent
  static Tree join(int k, Tree l, Tree r) { Tree[] both = {l, r}; Tree t = new Tree(); t.right = both[1]; t.left = both[0]; t.key = k; return t; }
  // different only under aliasing
  Tree rotateRight() { if (left == null) return this; Tree l = left, inner = l.right; left = inner; l.right = this; return l == this ? null : l; }
  // different only under aliasing
  void bumpChildren() { if (left == null || right == null) return; int l = left.key, r = right.key; left.key = l + 1; right.key = r + 1; }
  // different only in the heap: the children are shared
  static Tree twins(int k) { Tree t = new Tree(); t.left = t.right = new Tree(); t.left.key = k; return t; }
  // different
  static int floor(Tree t, int k) {
    int best = -1;
    while (t != null) if (t.key < k) { best = t.key; t = t.right; } else t = t.left;
    return best;
  }
  // different
  static boolean isLeaf(Tree t) { return t != null && t.left == null && t.right == null; }
}
