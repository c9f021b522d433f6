// boxed violation 16; anything violation 17; perGram safe; some violation 24; distinct safe; marked violation 28; secret safe; type violation 33; zero violation 34; empty violation 35; pooled violation 36; weighs safe
import java.math.BigInteger;
import java.util.*;

/** An input may be an object that the program has too, whatever its static type. */
class SharedObjects {
  interface Weighed { int weight(); }
  enum Coin implements Weighed {
    SMALL(1), LARGE(5);
    private final int grams;
    Coin(int grams) { this.grams = grams; }
    public int weight() { return grams; }
  }
  static class Box<T> { T value; }

  static void boxed(Box<Coin> b) { assert b == null || b.value != Coin.LARGE; }
  static void anything(Object o) { assert o != Coin.SMALL; }
  static int perGram(Weighed w) { return w == null ? 0 : 10 / w.weight(); }

  private static final Object NONE = new Object(), OTHER = new Object();
  static Object none() { return NONE; }
  static Object other() { return OTHER; }
  private static boolean isSame(Object a, Object b) { return a == b; }
  static void some(Object o) { assert !isSame(o, NONE); }
  static void distinct(Object o) { assert o != NONE || o != OTHER; }

  static final class Mark { static Mark end = new Mark(); }
  static void marked(Object o) { assert !Mark.end.equals(o); }

  private static final String SECRET = new String("secret");
  static void secret(String s) { assert s != SECRET; }

  static void type(Object o) { assert !int[].class.equals(o); }
  static void zero(BigInteger n) { assert n != BigInteger.ZERO; }
  static void empty(Optional<String> o) { assert o != Optional.<String>empty(); }
  static void pooled(Box<String> b) { assert b == null || !isSame(b.value, "a"); }
  static void weighs(Weighed w) { assert w == null || w.weight() == 1 || w.weight() == 5; }
}
