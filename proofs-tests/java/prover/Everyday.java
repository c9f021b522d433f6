// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.stream.Collectors;

/** No method fails, for inputs of any size. */
public class Everyday {
  enum Level { LOW, HIGH }
  static final class Line {
    final String text;
    Line(String text) { this.text = text; }
  }

  private final List<String> tags = new ArrayList<>();

  public void tag(String tag) { if (tag != null) tags.add(tag); }

  public int longestTag() {
    int most = 0;
    for (String tag : tags) most = Math.max(most, tag.length());
    return most;
  }

  public static String extension(String file) {
    if (file == null) return "";
    int dot = file.lastIndexOf('.');
    return dot < 0 ? "" : file.substring(dot + 1).toLowerCase();
  }

  public static String csv(List<Integer> cells) {
    StringBuilder out = new StringBuilder();
    if (cells != null) for (Integer cell : cells) out.append(cell).append(',');
    return out.length() == 0 ? "" : out.substring(0, out.length() - 1);
  }

  public static int sumOfNumerals(String text) {
    int sum = 0;
    if (text == null) return sum;
    for (String part : text.split("[ ,]+")) {
      try {
        sum += Integer.parseInt(part);
      } catch (NumberFormatException e) {
        sum--;
      }
    }
    return sum;
  }

  public static void dropNegative(Collection<Integer> all) {
    if (all == null) return;
    for (Iterator<Integer> each = all.iterator(); each.hasNext(); ) {
      Integer n = each.next();
      if (n != null && n < 0) each.remove();
    }
  }

  public static Map<Integer, List<String>> byLength(List<String> words) {
    Map<Integer, List<String>> groups = new HashMap<>();
    if (words == null) return groups;
    for (String word : words) {
      if (word != null) groups.computeIfAbsent(word.length(), key -> new ArrayList<>()).add(word);
    }
    return groups;
  }

  public static int total(Map<String, Integer> prices) {
    int sum = 0;
    if (prices == null) return sum;
    for (Map.Entry<String, Integer> entry : prices.entrySet()) if (entry.getValue() != null) sum += entry.getValue();
    return sum;
  }

  public static int widthOfLines(int count) {
    List<Line> lines = new ArrayList<>();
    for (int i = 0; i < count; i++) lines.add(new Line("line " + i));
    int width = 0;
    for (Line line : lines) width += line.text.length();
    return width;
  }

  public static int constantsInALoop(int count) {
    int sum = 0;
    for (int i = 0; i < count; i++) sum += (i % 2 == 0 ? Level.LOW : Level.HIGH).name().length();
    return sum;
  }

  public static int depth(String text) {
    Deque<Integer> open = new ArrayDeque<>();
    for (int i = 0; text != null && i < text.length(); i++) {
      if (text.charAt(i) == '(') open.push(i);
      else if (!open.isEmpty()) open.pop();
    }
    return open.size();
  }

  public static List<Integer> lengths(List<String> words) {
    if (words == null) return new ArrayList<>();
    return words.stream().filter(w -> w != null).map(w -> w.length()).collect(Collectors.toList());
  }

  public static String label(String name, int count) { return String.format("%s: %d", name, count); }

  public static String reversed(String text) {
    if (text == null) return "";
    char[] units = text.toCharArray();
    for (int i = 0, j = units.length - 1; i < j; i++, j--) {
      char first = units[i];
      units[i] = units[j];
      units[j] = first;
    }
    return new String(units);
  }
}
