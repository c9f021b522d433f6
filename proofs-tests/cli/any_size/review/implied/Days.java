import java.time.DayOfWeek;

// A list of working days, which are constants of an enum of the JDK.
class Days {
  static class Cell {
    DayOfWeek day;
    Cell next;
  }

  Cell top;

  boolean valid() {
    return works(top);
  }

  static boolean works(Cell c) {
    return c == null || (c.day != DayOfWeek.SUNDAY && works(c.next));
  }

  static Cell last(Cell c) {
    return c.next == null ? c : last(c.next);
  }

  void set(DayOfWeek day) {
    if (top != null && last(top).day != day && day != DayOfWeek.SUNDAY) top.day = day;
  }

  // The ordinal of Sunday is 6.
  void setByOrdinal(DayOfWeek day) {
    if (top != null && last(top).day != day && day != null && day.ordinal() != 0) top.day = day;
  }
}
