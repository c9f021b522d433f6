// SPDX-License-Identifier: Apache-2.0
import java.io.Serializable;
import java.util.*;
import java.util.function.*;

/** Each bootstrap method of Java 17, with odd constants. */
public class CallSites {
  record Cost$2(char sign, byte low, short high, float share, double rate, String note, boolean isDue, long all) {}
  record Empty() {}
  record Size(int h\u00f6he, Object $) {}
  record Three(Loud a, Loud b, Loud c) {}

  static final class Loud {
    final String name;
    Loud(String name) { this.name = name; }
    @Override public boolean equals(Object other) { System.out.print("=" + name); return !name.equals("b"); }
    @Override public int hashCode() { System.out.print("#" + name); return name.length(); }
    @Override public String toString() { System.out.print("?" + name); return name.equals("c") ? null : name; }
  }

  static void show(String text) {
    StringBuilder units = new StringBuilder();
    for (int i = 0; i < text.length(); i++) units.append((int) text.charAt(i)).append(' ');
    System.out.println(units);
  }

  static void concatenations(String s, char c, String none) {
    show(s + "\0" + s);
    show("\0" + s + '\0');
    show("\0\0" + c + "\0\1\0" + c + "\2");
    show(s + "\1" + 1 + '\2' + 2.0f + none + null + true);
    show("\ud83d" + none + "\ude00" + c + "\ud83d\ude00\uffff\u0080\u07ff\u0800");
    show("\\" + s + "\"\n\r\t%s{0}" + -0.0 + Long.MIN_VALUE + (byte) c + (short) -c);
    show("" + c + "");
    System.out.println("<" + new Loud("a") + new Loud("c") + ">");
  }

  static void records() {
    Cost$2 cost = new Cost$2('\0', (byte) -1, (short) -2, Float.NaN, -0.0, "\0\1", true, Long.MIN_VALUE);
    show(cost.toString());
    System.out.println(cost.hashCode());
    System.out.println(cost.equals(new Cost$2('\0', (byte) -1, (short) -2, Float.NaN, -0.0, "\0\1", true, Long.MIN_VALUE)));
    System.out.println(cost.equals(new Cost$2('\0', (byte) -1, (short) -2, Float.NaN, 0.0, "\0\1", true, Long.MIN_VALUE)));
    record Local1(String $1) {}
    System.out.println(new Empty() + " " + new Empty().hashCode() + " " + new Local1(null));
    show(new Size(1, null).toString());
    Three three = new Three(new Loud("a"), new Loud("b"), new Loud("c"));
    System.out.println(three.equals(new Three(new Loud("x"), new Loud("y"), new Loud("z"))));
    System.out.println(three.equals(three));
    System.out.println(three.hashCode());
    System.out.println(three.toString());
  }

  static void lambdas(long wide, char c) {
    Supplier<String> marked = (Supplier<String> & Serializable & RandomAccess) () -> "\0" + wide + c;
    show(marked.get());
    System.out.println((marked instanceof Serializable) + " " + (marked instanceof RandomAccess));
    ToLongFunction<Character> widened = Character::charValue;
    IntFunction<double[]> made = double[]::new;
    Function<Integer, Object> boxed = Long::valueOf;
    ToDoubleFunction<String> bound = "a\0b"::indexOf;
    System.out.println(widened.applyAsLong('\uffff') + " " + made.apply(0).length + " " + boxed.apply(-1) + " " + bound.applyAsDouble("\0"));
  }

  public static void main(String[] words) {
    concatenations("\1", '\0', null);
    records();
    lambdas(Long.MAX_VALUE, '\2');
  }
}
