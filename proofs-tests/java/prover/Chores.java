// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.stream.*;

/** Everyday methods. Those whose names end in Wrong fail on some input, and the others on none. */
public class Chores {
  private static final Set<String> STOP_WORDS = Set.of("a", "an", "the");
  private static final Map<String, Integer> UNITS = Map.of("s", 1, "m", 60, "h", 3600);

  private Chores() {}

  public static String capitalize(String word) {
    if (word == null || word.isEmpty()) return "";
    return Character.toUpperCase(word.charAt(0)) + word.substring(1).toLowerCase(Locale.ROOT);
  }

  public static String padLeft(String text, int width) {
    StringBuilder out = new StringBuilder(text == null ? "" : text);
    while (out.length() < width) out.insert(0, '0');
    return out.toString();
  }

  public static String valueOfPair(String line) {
    if (line == null) return "";
    String[] parts = line.split("=", 2);
    return parts.length == 2 ? parts[1].strip() : parts[0];
  }

  public static String valueOfPairWrong(String line) { return line == null ? "" : line.split("=", 2)[1]; }

  public static String path(List<String> parts) { return parts == null ? "/" : "/" + String.join("/", parts); }

  public static String pathWrong(List<String> parts) { return parts == null ? "" : String.join("/", parts).substring(1); }

  public static long digits(String text) { return text == null ? 0 : text.chars().filter(Character::isDigit).count(); }

  public static int occurrences(String text, String word) {
    if (text == null || word == null || word.isEmpty()) return 0;
    int count = 0;
    for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + word.length())) count++;
    return count;
  }

  public static String runLengths(String text) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; text != null && i < text.length(); ) {
      int j = i;
      while (j < text.length() && text.charAt(j) == text.charAt(i)) j++;
      out.append(text.charAt(i)).append(j - i);
      i = j;
    }
    return out.toString();
  }

  public static List<String> fields(String line) {
    List<String> all = new ArrayList<>();
    if (line != null) for (String field : line.split("\\s*,\\s*")) if (!field.isEmpty()) all.add(field);
    return all;
  }

  public static int keywords(String text) {
    int count = 0;
    if (text != null) for (String word : text.split(" ")) if (!STOP_WORDS.contains(word)) count++;
    return count;
  }

  public static int keywordsWrong(List<String> words) {
    int count = 0;
    if (words != null) for (String word : words) if (!STOP_WORDS.contains(word)) count++;
    return count;
  }

  public static List<String> withoutDuplicates(List<String> all) {
    return all == null ? new ArrayList<>() : new ArrayList<>(new LinkedHashSet<>(all));
  }

  public static List<String> firstTen(List<String> all) {
    if (all == null) return Collections.emptyList();
    return new ArrayList<>(all.subList(0, Math.min(10, all.size())));
  }

  public static List<String> firstTenWrong(List<String> all) {
    return all == null ? null : new ArrayList<>(all.subList(0, all.size() > 8 ? 10 : 0));
  }

  public static List<Integer> newestFirst(List<Integer> all) {
    List<Integer> copy = new ArrayList<>();
    if (all != null) copy.addAll(all);
    Collections.reverse(copy);
    return copy;
  }

  public static List<String> missing(List<String> wanted, Set<String> present) {
    if (wanted == null || present == null) return List.of();
    List<String> rest = new ArrayList<>(wanted);
    rest.removeAll(present);
    return rest;
  }

  public static List<String> shortestFirst(List<String> words) {
    List<String> all = new ArrayList<>();
    if (words != null) for (String word : words) if (word != null) all.add(word);
    all.sort(Comparator.comparingInt(String::length));
    return all;
  }

  public static Set<Integer> common(Set<Integer> a, Set<Integer> b) {
    if (a == null || b == null) return new HashSet<>();
    Set<Integer> both = new HashSet<>(a);
    both.retainAll(b);
    return both;
  }

  public static Map<Character, Integer> letterCounts(String text) {
    Map<Character, Integer> counts = new HashMap<>();
    if (text != null) for (char c : text.toCharArray()) counts.compute(c, (key, n) -> n == null ? 1 : n + 1);
    return counts;
  }

  public static Map<Character, Integer> letterCountsWrong(String text) {
    Map<Character, Integer> counts = new HashMap<>();
    if (text != null) for (char c : text.toCharArray()) counts.compute(c, (key, n) -> n + 1);
    return counts;
  }

  public static Map<Integer, String> inverted(Map<String, Integer> ids) {
    Map<Integer, String> names = new HashMap<>();
    if (ids != null) for (Map.Entry<String, Integer> e : ids.entrySet()) names.put(e.getValue(), e.getKey());
    return names;
  }

  public static void dropExpired(Map<String, Long> deadlines, long now) {
    if (deadlines != null) deadlines.values().removeIf(end -> end == null || end < now);
  }

  public static int totalLength(List<String> words) {
    return words == null ? 0 : words.stream().filter(Objects::nonNull).mapToInt(String::length).sum();
  }

  public static int totalLengthWrong(List<String> words) {
    return words == null ? 0 : words.stream().mapToInt(String::length).sum();
  }

  public static String firstOption(List<String> words) {
    if (words == null) return "";
    return words.stream().filter(w -> w != null && w.startsWith("--")).map(w -> w.substring(2)).findFirst().orElse("");
  }

  public static Map<Integer, List<String>> grouped(List<String> words) {
    if (words == null) return Map.of();
    return words.stream().filter(Objects::nonNull).collect(Collectors.groupingBy(String::length));
  }

  public static Set<String> tags(String line) {
    return line == null ? Set.of() : Arrays.stream(line.split(",")).map(String::trim).collect(Collectors.toSet());
  }

  public static int seconds(String unit) { return unit == null ? 0 : UNITS.getOrDefault(unit, 0); }

  public static int afterHeader(List<String> lines) {
    int count = 0;
    if (lines == null || lines.isEmpty()) return count;
    for (String line : lines.subList(1, lines.size())) if (line != null) count++;
    return count;
  }

  public static void blankOutNulls(List<String> all) { if (all != null) all.replaceAll(s -> s == null ? "" : s); }

  public static String price(double amount, int id) { return String.format("%05d %.2f", id, amount); }

  public static Map<String, String> pairs(String[] words) {
    Map<String, String> all = new HashMap<>();
    if (words == null || words.length % 2 != 0) return all;
    for (int i = 0; i < words.length; i += 2) all.put(words[i], words[i + 1]);
    return all;
  }

  public static int afterHeaderWrong(List<String> lines) {
    int count = 0;
    if (lines == null || lines.isEmpty()) return count;
    for (String line : lines.subList(1, lines.size())) if (line != null) lines.add(line);
    return count;
  }

  public static String priceWrong(double amount, int id) { return String.format("%05d %.2f", amount, id); }

  public static Map<String, String> pairsWrong(String[] words) {
    Map<String, String> all = new HashMap<>();
    if (words == null || words.length % 2 != 0) return all;
    for (int i = 0; i < words.length; i += i == 80 ? 1 : 2) all.put(words[i], words[i + 1]);
    return all;
  }

  public static int copies() { return new HashMap<>(UNITS).get("h") + new HashMap<>(Map.of("d", 1)).get("d"); }

  public static int copiesWrong() { return new HashMap<>(UNITS).get("d"); }

  public static String firstWrong(List<String> words) { return words == null ? "" : words.stream().findFirst().orElse(""); }

  /** A JVM draws the order. */
  public static void orderWrong() { assert !STOP_WORDS.iterator().next().equals("a"); }

  public static void otherOrderWrong() { assert !STOP_WORDS.iterator().next().equals("the"); }
}
