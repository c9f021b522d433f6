// Dated safe; leap violation 11; february safe; ordered safe; perSecond violation 14; limited safe; today safe; hour safe; share violation 18; sign safe; unset violation 20; twice safe; seeded safe; slot violation 23
import java.math.BigDecimal;
import java.time.*;
import java.util.Random;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** Dates, decimals and properties as inputs. */
class Dated {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  static void leap(LocalDate d) { if (d != null && d.getMonthValue() == 2) assert d.getDayOfMonth() <= 28; }
  static void february(LocalDate d) { if (d != null) assert d.getDayOfMonth() <= d.lengthOfMonth(); }
  static void ordered(Instant a, Instant b) { if (a != null && b != null) assert !(a.isBefore(b) && b.isBefore(a)); }
  static long perSecond(Duration d) { return d == null || d.isZero() ? 0 : 100 / d.getSeconds(); }
  static long limited(long n) { return n / LIMIT.toMillis(); }
  static int today() { return 12 / LocalDate.now().getMonthValue() + Instant.now().getNano(); }
  static void hour(LocalDateTime t) { if (t != null) assert t.getHour() < 24; }
  static int share(BigDecimal d) { return d == null ? 0 : 1 / d.signum(); }
  static void sign(long cents) { assert BigDecimal.valueOf(cents, 2).signum() == Long.signum(cents); }
  static int unset() { return System.getProperty("dated.mode").length(); }
  static boolean twice() { return System.getProperty("a.b") == null || System.getProperty("a.b").isEmpty(); }
  static void seeded(Random r) { if (r != null) r.setSeed(4); }
  static int slot(AtomicIntegerArray a) { return a == null ? 0 : a.incrementAndGet(1); }
}
