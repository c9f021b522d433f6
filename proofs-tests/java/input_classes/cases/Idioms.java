import java.util.*;
import java.util.function.*;
import java.util.stream.*;

// Forty correct methods. Most of their lambdas would fail on an argument that they never get.
public class Idioms {
  private static final Function<String, Integer> LENGTH = s -> s.length();
  private static final Comparator<String> SHORTEST = Comparator.comparingInt(s -> s.length());
  private final Map<String, Integer> counts = new HashMap<>();
  private final List<String> names = new ArrayList<>();

  private static Stream<String> present(List<String> all) { return all == null ? Stream.empty() : all.stream().filter(s -> s != null); }
  private static int width(String s) { return s.length(); }
  private static <R> R ifPresent(String s, Function<String, R> f, R otherwise) { return s == null ? otherwise : f.apply(s); }
  private static Predicate<String> longerThan(int n) { return s -> s.length() > n; }

  public static Optional<String> nonEmpty(String s) { return Optional.ofNullable(s).filter(t -> !t.isEmpty()); }
  public static Optional<Character> initial(String s) { return Optional.ofNullable(s).filter(t -> !t.isEmpty()).map(t -> t.charAt(0)); }
  public static Optional<Integer> share(Integer n) { return Optional.ofNullable(n).flatMap(d -> d == 0 ? Optional.empty() : Optional.of(100 / d)); }
  public static String either(String a, String b) { return b == null ? a : Optional.ofNullable(a).orElseGet(() -> b.trim()); }
  public static Optional<String> orOther(String a, String b) { return Optional.ofNullable(a).or(() -> Optional.ofNullable(b).map(t -> t.trim())); }
  public static StringBuilder described(String s) {
    StringBuilder out = new StringBuilder();
    Optional.ofNullable(s).ifPresentOrElse(t -> out.append(t.isEmpty()), () -> out.append('-'));
    return out;
  }
  public static Integer byConstant(String s) { return Optional.ofNullable(s).map(LENGTH).orElse(0); }
  public static Object byReference(String s) { return Optional.ofNullable(s).map(Idioms::width).orElse(null); }
  public static List<String> wrapped(String s) { return Optional.ofNullable(s).map(t -> List.of(t)).orElseGet(() -> List.of()); }
  public static String byHelper(String s) { return ifPresent(s, t -> t.trim(), ""); }

  public static List<Integer> lengths(List<String> all) { return present(all).map(s -> s.length()).collect(Collectors.toList()); }
  public static List<String> longOnes(List<String> all) { return present(all).filter(longerThan(1)).toList(); }
  public static int[] widths(List<String> all) { return present(all).mapToInt(Idioms::width).toArray(); }
  public static String[] asArray(List<String> all) { return present(all).toArray(n -> new String[n]); }
  public static String joined(List<String> all) { return present(all).map(s -> s.trim()).collect(Collectors.joining(",")); }
  public static Map<Integer, List<String>> byLength(List<String> all) { return present(all).collect(Collectors.groupingBy(s -> s.length())); }
  public static Map<Boolean, Long> parted(List<String> all) { return present(all).collect(Collectors.partitioningBy(s -> s.isEmpty(), Collectors.counting())); }
  public static Map<String, Integer> totals(List<String> all) { return present(all).collect(Collectors.toMap(s -> s, s -> s.length(), (a, b) -> a + b)); }
  public static List<String> frozen(List<String> all) {
    return present(all).collect(Collectors.collectingAndThen(Collectors.toList(), l -> Collections.unmodifiableList(l)));
  }
  public static List<String> gathered(List<String> all) { return present(all).collect(() -> new ArrayList<>(), (l, s) -> l.add(s), (a, b) -> a.addAll(b)); }
  public static Optional<String> longest(List<String> all) { return present(all).reduce((a, b) -> a.length() < b.length() ? b : a); }
  public static Optional<String> shortest(List<String> all) { return present(all).min(SHORTEST.thenComparing(s -> s.trim())); }
  public static List<Integer> flattened(List<List<String>> rows) {
    return rows == null ? List.of() : rows.stream().flatMap(row -> present(row).map(s -> s.length())).toList();
  }
  public static List<Integer> quotients(int n) { return IntStream.rangeClosed(1, 3).mapToObj(i -> n / i).collect(Collectors.toList()); }
  public static OptionalInt firstZero(int[] a) { return a == null ? OptionalInt.empty() : IntStream.range(0, a.length).filter(i -> a[i] == 0).findFirst(); }
  public static List<Integer> powers() { return Stream.iterate(1, n -> n * 2).limit(3).toList(); }
  public static Stream<Integer> lazily(List<String> all) { return present(all).map(s -> s.length()); }
  public static Iterator<String> cursor(List<String> all) { return present(all).filter(s -> !s.isEmpty()).iterator(); }
  public static IntStream shares(int n) { return IntStream.of(1, 2).map(d -> 100 / d); }
  public static Set<String> blanks(List<String> all) { return present(all).filter(Predicate.not(s -> s.length() > 0)).collect(Collectors.toCollection(HashSet::new)); }

  public static List<String> cleaned(List<String> all) {
    List<String> copy = all == null ? new ArrayList<>() : new ArrayList<>(all);
    copy.removeIf(s -> s == null);
    copy.replaceAll(s -> s.trim());
    return copy;
  }
  public static List<String> ordered(String a, String b) {
    List<String> both = Arrays.asList(a, b);
    both.sort(Comparator.nullsFirst((x, y) -> x.length() - y.length()));
    return both;
  }
  public static int[] table() {
    int[] all = new int[3];
    Arrays.setAll(all, i -> 6 / (i + 1));
    return all;
  }
  public static Integer composed(String s) {
    Function<String, String> orEmpty = t -> t == null ? "" : t;
    return orEmpty.andThen(t -> t.length()).apply(s);
  }
  public static String least(String a) {
    PriorityQueue<String> queue = new PriorityQueue<>((x, y) -> x.length() - y.length());
    queue.add("a");
    if (a != null) queue.add(a);
    return queue.peek();
  }
  public static Integer doubled(int n) { return new java.util.concurrent.atomic.AtomicReference<>(n).updateAndGet(v -> v * 2); }
  public static String inSteps(String s) {
    List<UnaryOperator<String>> steps = List.of(t -> t.trim(), t -> t.concat("!"));
    String result = s == null ? "" : s;
    for (UnaryOperator<String> step : steps) result = step.apply(result);
    return result;
  }
  public Integer count(String word) { return counts.merge(word, 1, (a, b) -> a + b); }
  public Integer measured(String word) { return word == null ? null : counts.computeIfAbsent(word, w -> w.length()); }
  public Optional<String> remember(String name) {
    if (name != null) names.add(name);
    return names.stream().filter(s -> s.isEmpty()).findAny();
  }
}
