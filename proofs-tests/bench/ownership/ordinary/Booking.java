public class Booking {
  public record Day(int number) {}

  private Day from, to;

  public Booking(Day from, Day to) { move(from, to); }

  public final void move(Day from, Day to) {
    if (from == null || to == null || from.number() > to.number()) throw new IllegalArgumentException();
    this.from = from;
    this.to = to;
  }

  public Day from() { return from; }

  public Booking again() { return new Booking(from, to); }

  boolean valid() { return from != null && to != null && from.number() <= to.number(); }
}
