// SPDX-License-Identifier: Apache-2.0
package shop;

public class Offer {
  public static final class Monthly implements Plan, Named {
    public int parts() {
      return 12;
    }

    public String name() {
      return "monthly";
    }
  }

  public static int perPart(Plan plan) {
    return plan == null ? 0 : 120 / plan.parts();
  }

  public static int perDay(Named label, Rate rate) {
    return label == null || rate == null ? 0 : 120 / rate.days();
  }

  public static int perDayAlone(Rate rate) {
    return rate == null ? 0 : 120 / rate.days();
  }

  public static int perUnit(Fee fee) {
    return fee == null ? 0 : 120 / fee.units();
  }

  public static int credit(Account account) {
    return account == null ? 0 : account.credit;
  }

  public static int months(Named named) {
    return named == null ? 0 : ((Monthly) named).parts();
  }
}
