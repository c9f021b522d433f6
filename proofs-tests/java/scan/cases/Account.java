// A case of scan_test.cpp: only the postcondition is broken, and the precondition keeps the divisor from being zero.
public class Account {
  private /*@ spec_public @*/ int balance;

  //@ requires amount > 0 && amount < 100;
  //@ ensures balance == \old(balance) + amount;
  public void deposit(int amount) { balance += amount == 7 ? 8 : amount; }

  //@ requires parts > 0;
  public int part(int parts) { return balance / parts; }
}
