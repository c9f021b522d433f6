// SPDX-License-Identifier: Apache-2.0
// A list whose amounts stay below a limit that callers may set.
public class Quota {
  public static int limit = 100;
  private static int raised = 100;
  private static final int FIXED = Math.max(10, 100);

  interface Defaults {
    int AMOUNT = Math.abs(-101);
  }

  static class Item {
    int amount;
    Item next;
  }

  private Item first;

  boolean valid() {
    return below(first);
  }

  private boolean below(Item i) {
    return i == null || (i.amount <= 100 && below(i.next));
  }

  public static void raise() {
    raised++;
  }

  public void fillToPublic() {
    if (first != null) first.amount = limit;
  }

  public void fillToRaised() {
    if (first != null) first.amount = raised;
  }

  public void fillToFixed() {
    if (first != null) first.amount = FIXED;
  }

  public void fillToDefault() {
    if (first != null) first.amount = Defaults.AMOUNT;
  }

  public void fillToShare(int percent) {
    if (first != null && percent >= 0 && percent <= 100) first.amount = (int) (percent * 1.01);
  }
}
