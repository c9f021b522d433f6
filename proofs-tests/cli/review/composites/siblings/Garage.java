// SPDX-License-Identifier: Apache-2.0
// A garage that reads one owner field through three subclasses.
public class Garage {
  abstract static class Vehicle { Garage garage; int fuel; }
  static final class Car extends Vehicle {}
  static final class Van extends Vehicle {}
  static final class Bike extends Vehicle {}
  private Car car;
  private Van van;
  private Bike bike;
  public boolean valid() {
    return (car == null || (car.garage == this && car.fuel >= 0)) && (van == null || van.garage == this) && (bike == null || bike.garage == this);
  }
  public void refuel() { if (car != null) car.fuel = 50; }
  public void drive() { if (car != null) car.fuel--; }
  public void sell() { if (van != null) { van.garage = null; van = null; } }
  public void park(Bike b) { if (b != null && b.garage == null) { b.garage = this; bike = b; } }
  public void tow(Van v) { if (v != null) { v.garage = this; van = v; } }
  public void siphon(Vehicle v) { if (v != null && v != car) v.fuel = -1; }
  public void fill(Vehicle v) { if (v != null && v.garage == this) v.fuel = 50; }
}
