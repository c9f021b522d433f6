public class Price {
  public static int twice(int cents) { return cents + cents; }

  public static int shipping(int cents) { return cents >= 50 ? 0 : 5; }
}
