class Till {
  static class Purse { int coins; }

  Purse own;
  int[] log;
  int entries;

  Till(int entries) {
    if (entries > 0) this.entries = entries;
  }

  boolean pay(Purse to, int amount) {
    if (amount <= 0 || own.coins < amount) return false;
    own.coins -= amount;
    to.coins += amount;
    return true;
  }

  void pay(Purse to) { pay(to, 1); }

  void note(int amount) {
    log[entries] = amount;
    entries++;
  }

  /*@ pure @*/ int coins() { return own.coins; }

  static int larger(int a, int b) { return a < b ? b : a; }
}
