// SPDX-License-Identifier: Apache-2.0
// A unit three levels below the class that has the owner field, with accessors.
abstract class Party { private Party boss; Party boss() { return boss; } void boss(Party p) { boss = p; } }
abstract class Payee extends Party { private int cost; int cost() { return cost; } void cost(int c) { cost = c; } }
final class Clerk extends Payee {}
public class Unit extends Payee {
  private Payee member;
  private int budget;
  public boolean valid() { return member == null || (member.boss() == this && member.cost() <= budget); }
  public void spend(int c) { if (member != this) cost(c); }
  public void secede() { if (member != this) boss(null); }
  public void fund(int to) { if (to > budget) budget = to; }
  public void hire() { Clerk c = new Clerk(); c.boss(this); c.cost(budget); member = c; }
}
