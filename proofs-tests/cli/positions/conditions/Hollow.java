/** No object is valid, but only an induction over the ring shows that. */
public class Hollow {
  static final class Link {
    int rank;
    Link next = this;
  }

  private Link start = new Link();
  private int length = 30, uses;

  boolean valid() {
    if (start == null || length < 30 || length > 100_000) return false;
    Link at = start;
    for (int i = 0; i < length; i++, at = at.next)
      if (at.next == null || at.next.rank <= at.rank) return false;
    return at == start;
  }

  public void use_hasNoValidInput() {
    uses++;
  }
}
