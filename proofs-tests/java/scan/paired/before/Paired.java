/** Two edited methods that call the same unchanged code. */
public class Paired {
  public static int low(int n) {
    return Math.abs(n + n) - 1;
  }

  public static int high(int n) {
    return Math.abs(n + n) + 1;
  }
}
