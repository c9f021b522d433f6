// SPDX-License-Identifier: Apache-2.0
// A manager whose deputy has the type of a subclass.
final class Deputy extends Manager {}
public class Manager {
  Manager boss;
  Deputy deputy;
  int salary;
  public boolean valid() { return deputy == null || (deputy.boss == this && deputy.salary <= salary); }
  public void raise(int to) { if (to > salary) salary = to; }
  public void dismiss() { deputy = null; }
}
