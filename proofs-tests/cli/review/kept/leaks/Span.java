// SPDX-License-Identifier: Apache-2.0
/** The public constant is not valid. */
public final class Span {
  public static final Span NONE = new Span(0, -1);
  private final int from, to;

  private Span(int from, int to) {
    this.from = from;
    this.to = to;
  }

  public static Span of(int from, int to) {
    if (from > to) throw new IllegalArgumentException();
    return new Span(from, to);
  }

  public int from() { return from; }

  public boolean repOK() { return from <= to; }
}
