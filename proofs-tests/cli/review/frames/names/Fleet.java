// SPDX-License-Identifier: Apache-2.0
// Trucks that inherit the field which the invariant reads.
public class Fleet {
  static class Vehicle { int load; void setLoad(int v) { load = v; } }
  static class Truck extends Vehicle { Truck next; }
  static class Bike extends Vehicle {}
  Truck trucks;
  int max;
  public boolean valid() { for (Truck t = trucks; t != null; t = t.next) if (t.load > max) return false; return true; }
  private static void put(Vehicle v, int load) { v.load = load; }
  public void fill(Vehicle v) { if (v != null) v.load = max; }
  public void fillTruck(Truck t) { if (t != null) t.load = max; }
  public void fillByHelper(Truck t) { if (t != null) put(t, max); }
  public void fillBySetter(Vehicle v) { if (v != null) v.setLoad(max); }
  public void fillBike(Bike b) { if (b != null) b.load = max; }
  public void bump(Vehicle v) { if (v != null) v.load++; }
  public void overfill(Vehicle v) { if (v != null && max < 100) v.load = max + 1; }
  public static Fleet restart(Vehicle v) { if (v != null) v.load = 100; return new Fleet(); }
}
