// SPDX-License-Identifier: Apache-2.0
// A list of positive fares. The enum is the program's, and a constant of this class holds its first value.
class OwnFares {
  enum Day { MONDAY, TUESDAY }

  private static final Day START = Day.MONDAY;

  static class Fare {
    int cents;
    Fare next;
  }

  Fare first;

  boolean valid() {
    return allPositive(first);
  }

  private boolean allPositive(Fare f) {
    return f == null || (f.cents > 0 && allPositive(f.next));
  }

  // On any other day, a fare of 250 cents becomes nothing.
  void discount(Day day) {
    if (first != null && day != null && day != START && first.cents >= 250) first.cents -= 250;
  }

  // The same fault in the fifth fare.
  void discountFifth(Day day) {
    int place = 1;
    for (Fare f = first; f != null; f = f.next, place++)
      if (place == 5 && day != null && day != START && f.cents >= 250) f.cents -= 250;
  }
}
