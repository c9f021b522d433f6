// SPDX-License-Identifier: Apache-2.0
// A sound immutable list that is its own node.
public final class Cons {
  private final int size;
  private final Cons rest;

  private Cons(Cons rest) { this.rest = rest; size = rest == null ? 1 : rest.size + 1; }

  boolean valid() { return rest == null ? size == 1 : size == rest.size + 1 && rest.valid(); }

  public Cons push() { return new Cons(this); }
  public Cons pushTwo() { return new Cons(new Cons(this)); }
  public Cons copy() { return new Cons(rest == null ? null : rest.copy()); }
}
