// A list whose grades are enums, which the code compares by equals and compareTo. No grade is poor.
class Grades {
  enum Grade { POOR, FAIR, GOOD }

  static class Cell {
    Grade grade;
    Cell next;
  }

  Cell top;

  boolean valid() {
    return passes(top);
  }

  static boolean passes(Cell c) {
    return c == null || (c.grade.compareTo(Grade.POOR) > 0 && passes(c.next));
  }

  static Cell last(Cell c) {
    return c.next == null ? c : last(c.next);
  }

  void set(Grade grade) {
    if (top != null && last(top) != null && grade != null && !grade.equals(Grade.POOR)) top.grade = grade;
  }

  // Null is not equal to any constant.
  void setEvenNull(Grade grade) {
    if (top != null && last(top) != null && !Grade.POOR.equals(grade)) top.grade = grade;
  }

  void raise(Grade grade) {
    if (top != null && grade != null && last(top).grade.compareTo(grade) < 0) top.grade = grade;
  }

  // The comparison is reversed.
  void lower(Grade grade) {
    if (top != null && grade != null && last(top).grade.compareTo(grade) > 0) top.grade = grade;
  }

  // The comparison with null fails.
  boolean isBelow(Grade grade) {
    return top != null && last(top).grade.compareTo(grade) < 0;
  }
}
