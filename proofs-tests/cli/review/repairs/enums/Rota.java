// SPDX-License-Identifier: Apache-2.0
import java.time.DayOfWeek;
import java.util.concurrent.TimeUnit;

// A list of shifts with enums of the JDK and of its own. Each method but the last fails for one constant.
public class Rota {
  enum Grade {
    LOW, MIDDLE, HIGH;

    static final Grade USUAL = LOW;
  }

  enum Pay {
    FLAT, DOUBLE { @Override int factor() { return 2; } }, NONE { @Override int factor() { return -1; } };

    int factor() { return 1; }
  }

  enum Room {
    SMALL(1), LARGE(2), CLOSED(-1);

    private static final java.util.Map<Integer, Room> BY_SEATS = new java.util.HashMap<>();

    static { for (Room r : values()) BY_SEATS.put(r.seats, r); }

    final int seats;

    Room(int seats) { this.seats = seats; }
  }

  static class Node {
    int hours;
    Grade grade;
    Pay pay;
    Room room;
    DayOfWeek day;
    TimeUnit unit;
    Node next;
  }

  static final Grade FIRST_GRADE = Grade.LOW;
  static final Room FIRST_ROOM = Room.SMALL;
  static final Pay FIRST_PAY = Pay.FLAT;
  static final DayOfWeek START = DayOfWeek.MONDAY, SECOND = DayOfWeek.TUESDAY;
  static final TimeUnit FINEST = TimeUnit.NANOSECONDS;

  private Node first;

  boolean valid() { return natural(first); }

  private boolean natural(Node n) { return n == null || (n.hours >= 0 && natural(n.next)); }

  public void byGrade() { if (first != null && first.grade != null && first.grade != FIRST_GRADE && first.grade != Grade.MIDDLE) first.hours = -1; }
  public void byUsualGrade() { if (first != null && first.grade != null && first.grade != Grade.USUAL) first.hours = -1; }
  public void byPay() { if (first != null && first.pay != null && first.pay != FIRST_PAY) first.hours = first.pay.factor(); }
  public void byRoom() { if (first != null && first.room != null && first.room != FIRST_ROOM) first.hours = first.room.seats; }
  public void byDay() { if (first != null && first.day != null && first.day != START && first.day != SECOND) first.hours = -1; }
  public void byArgument(DayOfWeek day) { if (first != null && day != null && day != START) first.hours = -1; }
  public void byUnit() { if (first != null && first.unit != null && first.unit != FINEST) first.hours = -1; }
  public void reset() { if (first != null) { first.day = START; first.grade = FIRST_GRADE; first.hours = first.grade.ordinal(); } }
}
