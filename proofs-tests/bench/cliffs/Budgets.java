/** Approves each expense that the budget of its project still covers. */
public class Budgets {
  static final class Project {
    int limit;
    int spent;
  }

  static final class Expense {
    Project project;
    int amount;
    Expense next;
  }

  Expense open;

  int approve() {
    int approved = 0;
    for (Expense e = open; e != null; e = e.next) {
      Project p = e.project;
      if (p.spent + e.amount > p.limit) continue;
      p.spent += e.amount;
      approved++;
    }
    return approved;
  }
}
