// SPDX-License-Identifier: Apache-2.0
// An airport that reads both ends of its flights through two subclasses and a common base.
public class Airport {
  abstract static class Flight { Airport from; Airport to; int seats; int gate; }
  static class Charter extends Flight {}
  static final class Shuttle extends Charter {}
  private Charter departure;
  private Shuttle arrival;
  private int capacity;
  public boolean valid() {
    return (departure == null || departure.from == this) && (arrival == null || (arrival.to == this && arrival.seats <= capacity));
  }
  public void book(int n) { if (departure != null && n <= capacity) departure.seats = n; }
  public void divert() { if (arrival != null && arrival != departure) { arrival.from = null; arrival = null; } }
  public void announce(int gate) { if (departure != null) departure.gate = gate; }
  public void schedule() { Charter c = new Charter(); c.from = this; departure = c; }
}
