// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

/** Each function fails on null. Callers can get only those of the methods whose names begin with "gives". */
public class Idioms {
  private static final Function<String, String> TRIM = s -> s.trim();
  private static final Comparator<String> BY_LENGTH = Comparator.comparing(s -> s.length());

  private static Stream<String> present(String a) { return Stream.of(a).filter(Objects::nonNull).map(s -> s.trim()); }
  private static String mapped(String a, Function<String, String> f) { return Optional.ofNullable(a).map(f).orElse(""); }
  private static String strip(String s) { return s.trim(); }
  private static Function<String, String> givesHelper() { return s -> s.trim(); }

  public static String optional(String a) { return Optional.ofNullable(a).map(s -> s.trim()).orElse(""); }
  public static String capturing(String a, int n) { return Optional.ofNullable(a).filter(s -> s.length() > n).orElse(""); }
  public static String reference(String a) { return Optional.ofNullable(a).map(Idioms::strip).orElse(""); }
  public static String constant(String a) { return Optional.ofNullable(a).map(TRIM).orElse(""); }
  public static String passed(String a) { return mapped(a, s -> s.trim()); }
  public static String longest(String a) { return present(a).max(BY_LENGTH.reversed()).orElse(""); }
  public static Map<Integer, List<String>> grouped(String a) { return present(a).collect(Collectors.groupingBy(s -> s.length())); }
  public static List<String> flat(String a) { return present(a).flatMap(s -> present(s).map(t -> t.trim())).collect(Collectors.toList()); }

  public static String queued() {
    PriorityQueue<String> all = new PriorityQueue<>((s, t) -> s.length() - t.length());
    all.add("a");
    return all.poll();
  }

  public static String anonymous(String a) {
    return Optional.ofNullable(a).map(new Function<String, String>() {
      public String apply(String s) { return s.trim(); }
    }).orElse("");
  }

  public static Function<String, String> givesItself() { return s -> s.trim(); }
  public static Function<String, String> throughHelper() { return givesHelper(); }
  public static Function<String, String> givesElement() { return Optional.<Function<String, String>>of(s -> s.trim()).get(); }
  public static Comparator<String> givesComparator() { return Comparator.comparing(s -> s.length()); }
  public static Stream<String> givesStream(String a) { return Stream.of(a).map(s -> s.trim()); }
  public static Set<String> givesSorted() { return new TreeSet<>((s, t) -> s.length() - t.length()); }
}
