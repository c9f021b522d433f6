// start violation 14; claim violation 15; swap violation 16; zero violation 17; empty safe; emptyInt safe; emptyLong safe; emptyDouble safe; joined violation 19; appended violation 20
import java.util.*;
import java.util.concurrent.atomic.*;

/** An input may be a constant at each ==, also inside the JDK, and only where a JVM has one. */
class JdkIdentity {
  enum State { NEW, RUNNING }
  static final class Token { @Override public boolean equals(Object o) { return o instanceof Token; } }
  private static final Token FREE = new Token();
  private final AtomicReference<State> state = new AtomicReference<>(State.NEW);
  private final AtomicReference<Token> token = new AtomicReference<>(FREE);
  private final AtomicReference<String> word = new AtomicReference<>("a");

  void start() { assert !state.compareAndSet(State.NEW, State.RUNNING); }
  void claim() { assert !token.compareAndSet(FREE, null); }
  void swap() { assert !word.compareAndSet("a", "b"); }
  static void zero(java.time.Period p) { assert p == null || !p.isZero(); }
  static void empty(Optional<String> o) { assert o == null || o.isPresent() || o == Optional.<String>empty(); }
  static void joined(String a) { assert !"".equals(a) || a + a == ""; }
  static void appended(char[] a) { new StringBuilder().append(a); }
  static void emptyInt(OptionalInt o) { assert o == null || o.isPresent() != (o == OptionalInt.empty()); }
  static void emptyLong(OptionalLong o) { assert o == null || o.isPresent() != (o == OptionalLong.empty()); }
  static void emptyDouble(OptionalDouble o) { assert o == null || o.isPresent() != (o == OptionalDouble.empty()); }
}
