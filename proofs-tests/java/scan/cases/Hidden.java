// A case of scan_test.cpp.
public class Hidden {
  static class Cell { Cell next; }
  static int pairs(Cell head) {
    int n = 0;
    for (Cell at = head; at.next != null; at = at.next.next) n++;
    return n;
  }
}
