public class Account {
  private long balance;
  private final long limit;

  public Account(long limit) {
    if (limit < 0 || limit > 1_000_000) throw new IllegalArgumentException("limit");
    this.limit = limit;
  }

  public void deposit(int amount) {
    if (amount <= 0 || balance + amount > 1_000_000_000L) throw new IllegalArgumentException("amount");
    balance += amount;
  }

  public boolean withdraw(int amount) {
    if (amount <= 0 || balance - amount < -limit) return false;
    balance -= amount;
    return true;
  }

  public boolean transferTo(Account other, int amount) {
    if (other == null || other == this || amount <= 0 || other.balance + amount > 1_000_000_000L || !withdraw(amount)) return false;
    other.balance += amount;
    return true;
  }

  public long balance() { return balance; }

  boolean valid() { return limit >= 0 && limit <= 1_000_000 && balance >= -limit && balance <= 1_000_000_000L; }
}
