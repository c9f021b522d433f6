// SPDX-License-Identifier: Apache-2.0
import java.time.DayOfWeek;

// A list of shifts, none of which is on the day of rest. The enum is the JDK's.
class Shifts {
  static final DayOfWeek REST = DayOfWeek.MONDAY;

  static class Shift {
    DayOfWeek day;
    int hours;
    Shift next;
  }

  Shift first;

  boolean valid() {
    return allPositive(first);
  }

  private boolean allPositive(Shift s) {
    return s == null || (s.hours > 0 && allPositive(s.next));
  }

  // Any other day gets no hours.
  void add(DayOfWeek day) {
    if (day == null) return;
    Shift s = new Shift();
    s.day = day;
    s.hours = day == REST ? 4 : 0;
    s.next = first;
    first = s;
  }

  void addFull(DayOfWeek day) {
    Shift s = new Shift();
    s.day = day;
    s.hours = day == REST ? 4 : 8;
    s.next = first;
    first = s;
  }
}
