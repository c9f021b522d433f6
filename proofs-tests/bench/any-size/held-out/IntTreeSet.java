// SPDX-License-Identifier: Apache-2.0
/** An unbalanced search tree that knows its size. Insertion and deletion are loops. */
public class IntTreeSet {
  private static class TreeNode {
    int val;
    TreeNode left, right;

    TreeNode(int val) {
      this.val = val;
    }
  }

  private TreeNode root;
  private int size;

  public boolean valid() {
    if (!inRange(root, null, null)) return false;
    return size == countNodes(root);
  }

  private boolean inRange(TreeNode node, TreeNode lower, TreeNode upper) {
    if (node == null) return true;
    boolean aboveLower = lower == null || node.val > lower.val;
    boolean belowUpper = upper == null || node.val < upper.val;
    return aboveLower && belowUpper && inRange(node.left, lower, node) && inRange(node.right, node, upper);
  }

  private int countNodes(TreeNode node) {
    int total = 0;
    if (node != null) {
      total++;
      total += countNodes(node.left);
      total += countNodes(node.right);
    }
    return total;
  }

  public boolean add(int val) {
    if (root == null) {
      root = new TreeNode(val);
      size = 1;
      return true;
    }
    TreeNode current = root;
    while (true) {
      if (val == current.val) return false;
      if (val < current.val) {
        if (current.left == null) {
          current.left = new TreeNode(val);
          break;
        }
        current = current.left;
      } else {
        if (current.right == null) {
          current.right = new TreeNode(val);
          break;
        }
        current = current.right;
      }
    }
    size++;
    return true;
  }

  public boolean remove(int val) {
    TreeNode parent = null;
    TreeNode current = root;
    while (current != null && current.val != val) {
      parent = current;
      current = val < current.val ? current.left : current.right;
    }
    if (current == null) return false;
    if (current.left != null && current.right != null) {
      TreeNode found = current;
      parent = current;
      current = current.right;
      while (current.left != null) {
        parent = current;
        current = current.left;
      }
      found.val = current.val;
    }
    TreeNode child = current.left != null ? current.left : current.right;
    if (parent == null) root = child;
    else if (parent.left == current) parent.left = child;
    else parent.right = child;
    size--;
    return true;
  }
}
