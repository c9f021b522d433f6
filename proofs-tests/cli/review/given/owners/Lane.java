// SPDX-License-Identifier: Apache-2.0
// A list whose nodes know their owner, and keep it after their removal.
public class Lane {
  static class Car { Lane lane; int speed; Car next; }
  Car head;
  int limit;
  public boolean valid() { for (Car c = head; c != null; c = c.next) if (c.lane != this || c.speed > limit) return false; return true; }
  public void pop() { if (head != null) head = head.next; }
  public void hurry(Car c) { if (c != null && c.lane == this) c.speed = limit; }
  public void hurryNext(Car c) { if (c != null && c.lane == this && c.next != null) c.next.speed = limit; }
  public void hurryAny(Car c) { if (c != null) c.speed = limit; }
  public void hurryFree(Car c) { if (c != null && c.lane == null) c.speed = Integer.MAX_VALUE; }
  public void hurryBehindFree(Car c) { if (c != null && c.lane == null && c.next != null) c.next.speed = limit; }
  public void stop(Car c) { if (c != null && c.speed > 0) c.speed = 0; }
  public void enter(Car c) { if (c != null && c.lane == null && c.speed <= limit) { c.lane = this; c.next = head; head = c; } }
  public void enterFast(Car c) { if (c != null && c.lane == null) { c.lane = this; c.next = head; head = c; } }
  public void pace(Car own, Car other) { if (own != null && other != null && own.lane == this) other.speed = limit; }
}
