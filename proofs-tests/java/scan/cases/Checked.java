// A case of scan_test.cpp.
import java.util.Objects;
public class Checked {
  /** @throws IllegalArgumentException if percent is not from 0 to 100 */
  public static int share(int amount, int percent) throws IllegalArgumentException {
    if (percent < 0 || percent > 100) throw new IllegalArgumentException("percent");
    return amount / 100 * percent;
  }
  public static int size(int[] values) { return Objects.requireNonNull(values, "values").length; }
  public static int digit(char c) throws java.text.ParseException {
    if (c < '0' || c > '9') throw new java.text.ParseException("no digit", 0);
    return c - '0';
  }
}
