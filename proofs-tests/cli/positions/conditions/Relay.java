/** The checker follows a getter, which a subclass overrides. */
public class Relay {
  static class Station {
    Station after;

    Station after() {
      return after;
    }
  }

  static final class Terminus extends Station {
    @Override
    Station after() {
      return null;
    }
  }

  private Station first;
  private int stations;

  boolean valid() {
    int n = 0;
    for (Station s = first; s != null; s = s.after())
      if (++n > stations) return false;
    return n == stations;
  }

  public void open() {
    push(new Station());
  }

  public void open_endsLongLines() {
    push(stations > 300 ? new Terminus() : new Station());
  }

  private void push(Station s) {
    s.after = first;
    first = s;
    stations++;
  }
}
