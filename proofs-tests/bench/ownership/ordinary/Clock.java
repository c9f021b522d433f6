public class Clock {
  private int hour, minute;

  public void tick() {
    if (++minute < 60) return;
    minute = 0;
    hour = (hour + 1) % 24;
  }

  public void set(int hour, int minute) {
    if (hour < 0 || hour > 23 || minute < 0 || minute > 59) throw new IllegalArgumentException();
    this.hour = hour;
    this.minute = minute;
  }

  public void copyFrom(Clock other) {
    if (other != null) set(other.hour, other.minute);
  }

  public static void main(String[] args) {
    Clock clock = new Clock();
    clock.set(23, 59);
    clock.tick();
    System.out.println(clock.hour);
  }

  boolean valid() { return hour >= 0 && hour < 24 && minute >= 0 && minute < 60; }
}
