public final class Train {
  private static final class Car { Car next; }

  private Car first, last;
  private int size;

  public void extend() {
    Car car = new Car();
    car.next = first;
    first = car;
    if (size == 0) last = car;
    size++;
  }

  public void couple(Train other) {
    if (other == null || other == this || other.size == 0) return;
    if (size == 0) first = other.first;
    else last.next = other.first;
    last = other.last;
    size = size + other.size;
    other.first = null;
    other.last = null;
    other.size = 0;
  }

  public Train split() {
    if (size < 2) throw new IllegalStateException();
    Train rest = new Train();
    rest.first = first.next;
    rest.last = last;
    rest.size = size - 1;
    first.next = null;
    last = first;
    size = 1;
    return rest;
  }

  public void shorten() {
    if (size < 2) return;
    Car car = first;
    while (car.next != last) car = car.next;
    car.next = null;
    last = car;
    size--;
  }
}
