// A case of scan_test.cpp.
import java.util.*;
public class Cycle {
  static class Room { final List<Room> doors = new ArrayList<>(); }
  static int count(Room start) { return start == null ? 0 : walk(start, new HashSet<>()); }
  private static int walk(Room r, Set<Room> seen) {
    if (r == null || seen.contains(r)) return 0;
    int n = 1;
    for (Room next : r.doors) n += walk(next, seen);
    return n;
  }
}
