// SPDX-License-Identifier: Apache-2.0
/** A precondition keeps the balance from going below zero. */
public class Required {
  private /*@ spec_public @*/ int balance = 10;

  //@ requires amount >= 0 && amount <= balance;
  public void withdraw(int amount) { balance -= amount; }

  public /*@ pure @*/ boolean repOK() { return balance >= 0; }
}
