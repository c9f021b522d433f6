public class Till {
  private int total, sales;

  public void sell(int price) { total += price; sales++; }

  public int mean() { return total / sales; }

  public static String key(String line) { return line.substring(0, line.indexOf('=')); }
}
