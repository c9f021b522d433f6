public class Wallet {
  private static final class Purse { int coins; }

  private Purse purse = new Purse();

  public void add(int coins) {
    if (coins < 0 || coins > 100 - purse.coins) throw new IllegalArgumentException();
    purse.coins += coins;
  }

  public void swap(Wallet other) {
    if (other == null) return;
    Purse mine = purse;
    purse = other.purse;
    other.purse = mine;
  }

  public Wallet handOver() {
    Wallet next = new Wallet();
    next.purse = purse;
    purse = new Purse();
    return next;
  }

  boolean valid() { return purse != null && purse.coins >= 0 && purse.coins <= 100; }
}
