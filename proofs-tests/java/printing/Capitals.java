/** Each character of Latin-1 in the other case, and some beyond it. */
public class Capitals {
  public static void main(String[] words) {
    for (char c = 0; c < 0x110; c++) show(c % 2 == 0 ? "" + c : "a" + c);
    show("\u00df");
    show("\u00dfa\u00e4\u00ff");
    show("\u0149\u0416");
  }

  static void show(String s) {
    String up = s.toUpperCase(), down = s.toLowerCase();
    System.out.println(up.hashCode() + " " + down.hashCode() + " " + (up == s) + " " + (down == s));
  }
}
