public class Price {
  public static int twice(int cents) { return 2 * cents; }

  public static int shipping(int cents) { return cents > 50 ? 0 : 5; }
}
