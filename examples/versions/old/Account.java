// The old version for `heapsum equiv examples/versions/old examples/versions/new`.
public class Account {
  int balance;

  public void transfer(Account to, int amount) {
    if (to == null) return;
    balance -= amount;
    to.balance += amount;
  }

  public boolean covers(int amount) {
    if (amount < 0) return false;
    return balance >= amount;
  }
}
