// formatted violation 6; printed violation 7; traced violation 8; said violation 9; both violation 10; twice inconclusive; beyond inconclusive
import java.util.Random;

/** What a program only tells hides no defect behind it. */
class Told {
  static void formatted(int x) { if (x < 0) throw new IllegalArgumentException(String.format("below zero: %d", x)); }
  static void printed(int x) { System.out.printf("%d%n", x); assert x != 1; }
  static void traced(int x) { try { x = 1 / x; } catch (ArithmeticException e) { e.printStackTrace(); assert false; } }
  static void said(int[] a) { try { a.clone(); } catch (NullPointerException e) { System.out.println(e.getMessage()); assert false; } }
  static int both(int x) { new Random(); new Random(); return 1 / x; }

  static void twice(int x) { assert message(null) == message(null); }
  static void beyond(int x) { assert "\u00e4".getBytes().length > 0; }
  private static String message(int[] a) { try { return "" + a.length; } catch (NullPointerException e) { return e.getMessage(); } }
}
