// A refactoring of ../old/Account.java. `covers` is equivalent. `transfer` differs only if `to` is the receiver.
public class Account {
  int balance;

  public void transfer(Account to, int amount) {
    if (to == null) return;
    int left = balance - amount, received = to.balance + amount;
    balance = left;
    to.balance = received;
  }

  public boolean covers(int amount) {
    return 0 <= amount && amount <= balance;
  }
}
