// SPDX-License-Identifier: Apache-2.0
// A range whose invariant reads its ends through compareTo, equals and a lambda.
import java.util.function.Predicate;
public class Bounds {
  static class End implements Comparable<End> { int at; int scale; int unit; public int compareTo(End o) { return Integer.compare(at, o.at); } public boolean equals(Object o) { return o instanceof End e && e.unit == unit; } public int hashCode() { return unit; } }
  End low, high;
  int scale;
  public boolean valid() { Predicate<End> fits = e -> e.scale <= scale; return low != null && high != null && fits.test(low) && java.util.Objects.equals(low, high) && low.compareTo(high) <= 0; }
  public void moveToLow(End e) { if (e != null && e != high) e.at = low.at; }
  public void rescale(End e) { if (e != null) e.scale = scale; }
  public void convert(End e) { if (e != null) e.unit = low.unit; }
  public void convertAny(End e, int unit) { if (e != null) e.unit = unit; }
}
