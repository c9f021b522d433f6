import java.math.*;
import java.time.*;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

public class Dates {
  // with: 2024, 2, 29
  // with: 1900, 2, 29
  public static int dayOfYear(int year, int month, int day) { return LocalDate.of(year, month, day).getDayOfYear(); }

  // with: 400
  // concrete only
  public static String later(int days) {
    LocalDate from = LocalDate.of(2023, Month.JANUARY, 31), to = from.plusDays(days).plusMonths(1);
    return to.atTime(9, 5) + " " + to.getDayOfWeek() + Period.between(from, to) + ChronoUnit.WEEKS.between(from, to) + YearMonth.from(to);
  }

  // with: 3723004L
  // concrete only
  public static String lasting(long millis) {
    Duration d = Duration.ofMillis(millis).multipliedBy(3);
    return d + " " + Instant.EPOCH.plus(d).atZone(ZoneOffset.UTC).getHour() + Duration.between(LocalTime.NOON, LocalTime.MIN.plus(d));
  }

  // with: "2024-02-29"
  // with: "2023-02-29"
  // concrete only
  public static String parsed(String s) { return LocalDate.parse(s).format(DateTimeFormatter.ofPattern("dd.MM.yyyy")); }

  // judges java/time/Clock:
  // judges java/time/LocalDate: now
  // judges java/time/LocalTime: now
  // judges java/time/LocalDateTime: now
  public static boolean clock() { return LocalDateTime.now().getYear() >= 1970 && !Instant.now().isBefore(Instant.EPOCH); }

  // with: 125L, 1
  // with: 12L, 0
  // with: 13L, 0
  // with: -12500L, 3
  // with: -12501L, 3
  // with: 9223372036854775807L, 17
  // with: 9223372036854775807L, 18
  // with: -9223372036854775808L, 17
  // with: 1L, -2147483648
  // with: 1L, 2147483647
  public static int ordered(long digits, int scale) {
    BigDecimal given = BigDecimal.valueOf(digits, scale);
    return 3 * given.compareTo(BigDecimal.valueOf(1250, 2)) + BigDecimal.valueOf(-1250, 2).compareTo(given);
  }

  // with: 25
  // with: 26
  // with: 27
  // with: 60
  public static int orderedWide(int scale) {
    return new BigDecimal(new java.math.BigInteger("1000000000000000000000000000"), scale).compareTo(BigDecimal.TEN);
  }

  // judges java/math/BigDecimal:
  // with: "19.99", 3
  // with: "-123456789012345678901.5", 7
  // with: "1", 0
  // concrete only
  public static String shared(String price, int parts) {
    BigDecimal gross = new BigDecimal(price).multiply(BigDecimal.valueOf(1.19));
    return gross.divide(BigDecimal.valueOf(parts), 2, RoundingMode.HALF_EVEN) + " " + gross.round(MathContext.DECIMAL32) + " "
        + gross.multiply(gross).setScale(30).stripTrailingZeros();
  }
}
