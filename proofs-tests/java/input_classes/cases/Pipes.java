import java.util.*;
import java.util.stream.*;

// The last lambda of a method with Wrong in its name fails when a caller consumes the result. No other lambda can fail.
class Pipes {
  static final class Row {
    String name;

    String name() { return name; }
  }

  // The JDK may return whatever it was given, so callers may get each lambda of this class.
  static List<String> collected() { return Stream.of("a").collect(Collectors.toList()); }

  private static Stream<String> some(String a, boolean all) { return all ? Stream.of(a) : Stream.ofNullable(a); }

  static Stream<Integer> anyWrong(String a) { return Stream.of(a).map(s -> s.length()); }
  static Iterator<Integer> cursorWrong(String a) { return Stream.of(a).map(s -> s.length()).iterator(); }
  static Stream<Integer> eitherWrong(String a, boolean all) { return some(a, all).map(s -> s.length()); }
  static Stream<Character> emptyWrong(String a) { return Stream.of(a).filter(Objects::nonNull).map(s -> s.charAt(0)); }
  static Stream<Integer> mappedWrong(Row a) { return Stream.ofNullable(a).map(Row::name).map(s -> s.length()); }
  static Stream<Integer> changedWrong(Row a) {
    return Stream.ofNullable(a).filter(r -> r.name != null).peek(r -> r.name = null).map(r -> r.name.length());
  }
  static IntStream rangeWrong() { return IntStream.rangeClosed(-2, 0).map(d -> 100 / d); }
  static IntStream listedWrong(int n) { return IntStream.of(1, n).map(d -> 100 / d); }
  static IntStream unsetWrong() { return IntStream.of(new int[2]).map(d -> 100 / d); }
  static IntStream filteredWrong(int n) { return IntStream.of(n).filter(d -> d >= 0).map(d -> 100 / d); }

  static Stream<Integer> present(String a) { return Stream.of(a).filter(Objects::nonNull).sorted().map(s -> s.length()); }
  static Stream<Character> initials(String a) { return Stream.of(a).filter(s -> s != null).filter(s -> !s.isEmpty()).map(s -> s.charAt(0)); }
  static Stream<Integer> named(Row a) { return Stream.ofNullable(a).filter(r -> r.name() != null).map(r -> r.name.length()); }
  static IntStream range() { return IntStream.range(-2, 0).map(d -> 100 / d); }
  static IntStream listed() { return IntStream.of(-1, 1).map(d -> 100 / d); }
  static IntStream filtered(int n) { return IntStream.of(n).filter(d -> d != 0).map(d -> 100 / d); }

  // Here the filter fails, and the lambda after it does not.
  static Stream<Character> filterWrong(String a) { return Stream.of(a).filter(s -> !s.isEmpty()).map(s -> s.charAt(0)); }
}
