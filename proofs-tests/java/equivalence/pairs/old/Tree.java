class Tree {
  int key;
  Tree left, right;

  static boolean find(Tree t, int k) { return t != null && (t.key == k || find(k < t.key ? t.left : t.right, k)); }
  int least() { return left == null ? key : left.least(); }
  static Tree insert(Tree t, int k) {
    if (t == null) { t = new Tree(); t.key = k; }
    else if (k < t.key) t.left = insert(t.left, k);
    else if (k > t.key) t.right = insert(t.right, k);
    return t;
  }
  void flip() { Tree t = left; left = right; right = t; }
  static Tree join(int k, Tree l, Tree r) { Tree t = new Tree(); t.key = k; t.left = l; t.right = r; return t; }
  Tree rotateRight() { if (left == null) return this; Tree l = left; left = l.right; l.right = this; return l; }
  void bumpChildren() { if (left == null || right == null) return; left.key++; right.key++; }
  static Tree twins(int k) { Tree t = new Tree(); t.left = new Tree(); t.right = new Tree(); t.left.key = t.right.key = k; return t; }
  static int floor(Tree t, int k) {
    int best = -1;
    while (t != null) if (t.key <= k) { best = t.key; t = t.right; } else t = t.left;
    return best;
  }
  static boolean isLeaf(Tree t) { return t.left == null && t.right == null; }
}
