import java.util.Arrays;
import java.util.regex.*;

public class Patterns {
  public static void main(String[] words) {
    System.out.println("2024-02-29".matches("\\d{4}-\\d\\d-\\d\\d") + " " + "ab".matches("a|b"));
    System.out.println(Arrays.toString(" one  two\tthree ".trim().split("\\s+")));
    System.out.println("A man, a plan".replaceAll("[^a-zA-Z]", "") + " " + "x=1".replaceFirst("(\\w)=(\\w)", "$2=$1"));
    Matcher m = Pattern.compile("(?<key>[a-z]+):(-?\\d+)", Pattern.CASE_INSENSITIVE).matcher("Up:3, down:-12");
    while (m.find()) System.out.println(String.format("%5s %s %d", m.group("key"), m.group(2), m.start()));
    try {
      Pattern.compile("(a");
    } catch (PatternSyntaxException e) {
      System.out.println(e.getDescription());
    }
  }
}
