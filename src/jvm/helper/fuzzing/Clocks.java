import java.time.Clock;
import java.time.MonthDay;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.List;

/** Gives each run another date, so that a value which depends on today varies. Probing adds the calls. */
final class Clocks {
  private static final boolean ARE_VARIED = Boolean.getBoolean("heapsum.clocks");
  private static final long STEP = ((400L * 24 + 5) * 60 + 7) * 60_000;  // changes every field of a date

  /** How a call delivers the time. */
  enum Reading { NONE, MILLIS, RESULT, NEW_OBJECT }

  /** The call stands in a class with this superclass, whose constructor leaves no object on the stack. */
  static Reading readingOf(String owner, String name, String descriptor, String superclass) {
    if (!ARE_VARIED) return Reading.NONE;
    if (owner.equals("java/lang/System") && name.equals("currentTimeMillis")) return Reading.MILLIS;
    if (owner.startsWith("java/time/") && name.equals("now") && !descriptor.contains("Clock")) return Reading.RESULT;
    if (owner.equals("java/time/Clock") && name.startsWith("system")) return Reading.RESULT;
    boolean isCalendar = owner.equals("java/util/Calendar") || owner.equals("java/util/GregorianCalendar");
    if (isCalendar && name.equals("getInstance")) return Reading.RESULT;
    boolean isNow = isCalendar ? !descriptor.startsWith("(I") : owner.equals("java/util/Date") && descriptor.equals("()V");
    return isNow && name.equals("<init>") && !owner.equals(superclass) ? Reading.NEW_OBJECT : Reading.NONE;
  }

  public static final class Shift {
    public static long later(long millis) {
      return millis + STEP * (1 + Math.floorMod(Probes.runs * 0x9e3779b97f4a7c15L >> 40, 24));
    }

    /** Changes a mutable object in place. */
    public static Object later(Object now) {
      long shift = later(0);
      if (now instanceof Date date) date.setTime(date.getTime() + shift);
      if (now instanceof Calendar calendar) calendar.setTimeInMillis(calendar.getTimeInMillis() + shift);
      if (now instanceof Clock clock) return Clock.offset(clock, java.time.Duration.ofMillis(shift));
      if (now instanceof MonthDay day) return MonthDay.from((Temporal) later(day.atYear(2000)));
      for (ChronoUnit unit : List.of(ChronoUnit.MILLIS, ChronoUnit.DAYS, ChronoUnit.MONTHS, ChronoUnit.YEARS))
        if (now instanceof Temporal time && time.isSupported(unit)) return time.plus(shift / unit.getDuration().toMillis(), unit);
      return now;
    }
  }
}
