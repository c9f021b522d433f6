import java.util.function.IntSupplier;

/** A list with a tail and a count. A method with an underscore in its name is faulty, most of them only on long lists. */
public class Train {
  static final class Car {
    int load;
    Car next;
  }

  private Car engine, caboose;
  private int cars;
  private boolean isLevel;

  boolean valid() {
    int seen = 0;
    Car last = null;
    for (Car c = engine; c != null; c = c.next) {
      if (++seen > cars || isLevel && c.load != engine.load) return false;
      last = c;
    }
    return seen == cars && last == caboose;
  }

  public Car couple(int load) {
    Car c = new Car();
    c.load = load;
    c.next = engine;
    if (engine == null) caboose = c;
    engine = c;
    cars++;
    isLevel = false;
    return c;
  }

  public void split(Car at) {
    int kept = 1;
    Car c = engine;
    for (; c != null && c != at; c = c.next) kept++;
    if (c == null) return;
    at.next = null;
    caboose = at;
    cars = kept;
  }

  public void split_cutsAnotherTrain(Car at) {
    for (Car c = engine; c != null; c = c.next)
      if (c == at) return;
    if (at != null && cars > 300) at.next = null;
  }

  public void split_trustsLongTrains(Car at) {
    int kept = 1;
    Car c = engine;
    for (; c != null && c != at && kept < 300; c = c.next) kept++;
    if (c == null || at == null) return;
    at.next = null;
    caboose = at;
    cars = kept;
  }

  public void level(int load) {
    for (Car c = engine; c != null; c = c.next) c.load = load;
    isLevel = true;
  }

  public void level_drawsEachLoad(IntSupplier loads) {
    if (loads == null || cars < 300) return;
    for (Car c = engine; c != null; c = c.next) c.load = loads.getAsInt();
    isLevel = true;
  }

  public void level_cutsLate(int load) {
    int n = 0;
    for (Car c = engine; c != null; c = c.next) {
      c.load = load;
      if (++n == 300) c.next = null;
    }
  }

  public void level_resetsCountLate(int load) {
    int n = 0;
    for (Car c = engine; c != null; c = c.next) {
      c.load = load;
      if (++n == 300) cars = 0;
    }
  }

  public void recount() {
    int n = 0;
    for (Car c = engine; c != null; c = c.next) n++;
    cars = n;
  }

  public void recount_breaks() {
    int n = 0;
    for (Car c = engine; c != null; c = c.next)
      if (++n == 300) break;
    cars = n;
  }

  public void recount_flagsLate() {
    int n = 0;
    boolean isLong = false;
    for (Car c = engine; c != null; c = c.next) isLong |= ++n == 300;
    if (isLong) cars--;
  }

  public void inspect(int limit) {
    if (limit < 0) throw new IllegalArgumentException("limit " + limit);
  }

  public void inspect_countsInMessage(int limit) {
    if (limit < 0) throw new IllegalArgumentException(cars > 300 && cars-- > 0 ? "long" : "short");
  }

  public void inspect_throwsAfterWrite(int limit) {
    if (cars > 300) cars++;
    if (limit < 0) throw new IllegalArgumentException();
    if (cars > 300) cars--;
  }

  public void extend_copiesEachCar() {
    for (Car c = engine; c != null && cars > 300; c = c.next.next) {
      Car copy = new Car();
      copy.next = c.next;
      c.next = copy;
    }
  }
}
