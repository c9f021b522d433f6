public final class Roster {
  public final class Seat {
    private Seat prev, next;
    private boolean isFree;

    private Seat() {}

    public void leave() {
      if (isFree) return;
      isFree = true;
      if (this == first) first = next;
      else prev.next = next;
      if (this == last) last = prev;
      else next.prev = prev;
      prev = null;
      next = null;
      size--;
    }
  }

  private Seat first, last;
  private int size;

  public Seat join() {
    Seat seat = new Seat();
    seat.prev = last;
    if (size == 0) first = seat;
    else last.next = seat;
    last = seat;
    size++;
    return seat;
  }

  public void serve() {
    if (size > 0) first.leave();
  }

  public void rotate() {
    if (size < 2) return;
    Seat seat = last;
    last = seat.prev;
    last.next = null;
    seat.prev = null;
    seat.next = first;
    first.prev = seat;
    first = seat;
  }
}
