// A failure that needs two of the code's constants inside a string of a fixed format.
public class Stamp {
  private static int field(String text, int from, int to) {
    return Integer.parseInt(text.substring(from, to));
  }

  public static int day(String text) {
    if (!text.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ")) throw new IllegalArgumentException();
    int[] skipped = {};
    if (field(text, 0, 4) == 1582 && field(text, 17, 19) == 60)
      return skipped[0]; // bug
    return field(text, 8, 10);
  }
}
