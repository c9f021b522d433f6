public record Fraction(int top, int bottom) {
  public Fraction {
    if (bottom <= 0) throw new IllegalArgumentException("denominator");
  }

  public static Fraction whole(int n) { return new Fraction(n, 1); }

  public Fraction negated() { return new Fraction(-top, bottom); }

  public java.util.Optional<Fraction> inverse() {
    return top > 0 ? java.util.Optional.of(new Fraction(bottom, top)) : java.util.Optional.empty();
  }

  public int floor() { return Math.floorDiv(top, bottom); }

  boolean valid() { return bottom > 0; }
}
