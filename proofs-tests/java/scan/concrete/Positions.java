// Positions that are computed from arguments. A line has a bug if an argument that is inside the array fails there.
public class Positions {
  private static final int[] DAYS = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  private static final int[] TERMS = {120, 123, 122};

  public static int next(int month) { return DAYS[month + 1]; } // bug
  public static int previous(int month) { return DAYS[month - 1]; } // bug
  public static int stepped(int month) { return DAYS[++month]; } // bug
  public static int doubled(int month) { return DAYS[2 * month]; } // bug
  public static int later(int month, int more) { return DAYS[month + more]; } // bug
  public static int mirrored(int month) { return DAYS[DAYS.length - month]; } // bug
  public static char letter(int at) { return "abc".charAt(at + 1); } // bug
  public static int grid(int row, int column) { return DAYS[row * 4 + column]; } // bug
  public static int stretched(int month) { return DAYS[month * 3 / 2]; } // bug
  public static int beforeLast(int month) { return DAYS[DAYS.length - 2 - month]; } // bug
  public static int twice(int n) { int s = 0; for (int i = 0; i < 2 * n; i++) s += TERMS[i]; return s; } // bug
  public static int viaHelper(int month) { return at(month + 1); }
  private static int at(int month) { return DAYS[month]; } // bug

  public static int fromEnd(int month) { return DAYS[DAYS.length - 1 - month]; }
  public static int half(int month) { return DAYS[month / 2]; }
  public static int between(int low, int high) { return DAYS[low + (high - low) / 2]; }
  public static int parent(int month) { return DAYS[(month - 1) / 2]; }
  public static int following(int n) { int s = 0; for (int i = 0; i < n; i++) s += DAYS[i + 1]; return s; }
  public static int before(int month) { int s = 0; for (int i = month - 1; i >= 0; i--) s += DAYS[i]; return s; }
}
