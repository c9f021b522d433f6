// SPDX-License-Identifier: Apache-2.0
/** A list of falling amounts, whose checker calls itself last. */
public class Ledger {
  static final class Line {
    int amount;
    Line next;
  }

  private Line top;
  private int lines;

  boolean valid() {
    return falls(top, 0);
  }

  private boolean falls(Line at, int seen) {
    if (at == null) return seen == lines;
    if (seen >= lines || at.next != null && at.next.amount > at.amount) return false;
    return falls(at.next, seen + 1);
  }

  public void push(int amount) {
    if (top == null || amount >= top.amount) top = line(amount, top);
  }

  public void push_subtracts(int amount) {
    if (lines > 50 && amount - top.amount >= 0) top = line(amount, top);
  }

  public void insert(int amount) {
    if (top == null || amount >= top.amount) return;
    Line at = top;
    while (at.next != null && at.next.amount > amount) at = at.next;
    at.next = line(amount, at.next);
  }

  public void insert_losesPatience(int amount) {
    if (top == null || amount >= top.amount) return;
    Line at = top;
    for (int n = 0; n < 50 && at.next != null && at.next.amount > amount; n++) at = at.next;
    at.next = line(amount, at.next);
  }

  public void halve() {
    for (Line at = top; at != null; at = at.next) at.amount /= 2;
  }

  public void halve_asUnsigned() {
    if (lines < 50) return;
    for (Line at = top; at != null; at = at.next) at.amount >>>= 1;
  }

  public int median() {
    if (top == null) return 0;
    Line slow = top;
    for (Line fast = top; fast != null && fast.next != null; fast = fast.next.next)
      slow = slow.next;
    return slow.amount;
  }

  public int median_skipsEnd() {
    if (lines < 50) return 0;
    Line slow = top;
    for (Line fast = top; fast != null; fast = fast.next.next) slow = slow.next;
    return slow.amount;
  }

  public boolean has(int amount) {
    for (Line at = top; at != null; at = at.next)
      if (at.amount == amount) return true;
    return false;
  }

  public boolean has_overflowsStack(int amount) {
    return isIn(top, amount);
  }

  private boolean isIn(Line at, int amount) {
    if (at == null) return false;
    if (at.amount == amount) return true;
    return isIn(at.next, amount);
  }

  private Line line(int amount, Line next) {
    Line made = new Line();
    made.amount = amount;
    made.next = next;
    lines++;
    return made;
  }
}
