// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** A list with a set of visited nodes, of which only a subclass is compared by value. */
public class Badges {
  static class Badge {
    Badge next;
  }

  static final class Visitor extends Badge {
    @Override
    public boolean equals(Object other) {
      return other instanceof Visitor;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  private Badge first;
  private int size;

  boolean valid() {
    Set<Badge> seen = new HashSet<>();
    for (Badge b = first; b != null; b = b.next)
      if (!seen.add(b)) return false;
    return seen.size() == size;
  }

  private void link(Badge b) {
    b.next = first;
    first = b;
    size++;
  }

  public void issue() {
    link(new Badge());
  }

  public void issue_repeatsVisitor() {
    link(size > 50 ? new Visitor() : new Badge());
  }
}
