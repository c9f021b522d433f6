public class Shelf {
  private final int[] prices = new int[1];
  private int count;

  public void add(int price) { prices[count++] = price; }

  public int mean() { return prices[0] / count; }

  public static char initial(String name) { return name.charAt(0); }
}
