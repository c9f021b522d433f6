// SPDX-License-Identifier: Apache-2.0
import java.time.DayOfWeek;

// A list without a day of rest. The checker reads a constant that holds an enum of the JDK.
public class Weekdays {
  static class Node {
    DayOfWeek day;
    Node next;
  }

  private static final DayOfWeek REST = DayOfWeek.SUNDAY, START = DayOfWeek.MONDAY;
  private Node first;

  boolean valid() { return working(first); }

  private boolean working(Node n) { return n == null || (n.day != REST && working(n.next)); }

  public void restart() { if (first != null) first.day = START; }
  public void move(DayOfWeek day) { if (first != null) first.day = day; }
  public void moveChecked(DayOfWeek day) { if (first != null && day != REST) first.day = day; }
}
