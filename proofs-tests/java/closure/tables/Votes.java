public final class Votes {
  private static final int LENGTH = 8;
  private final int[] counts = new int[LENGTH];

  public void cast(int choice) {
    if (choice < 0 || choice >= counts.length) throw new IllegalArgumentException();
    if (counts[choice] < 1000) counts[choice]++;
  }

  public void withdraw(int choice) {
    if (choice < 0 || choice >= counts.length) throw new IllegalArgumentException();
    if (counts[choice] > 0) counts[choice]--;
  }

  public int share(int choice) {
    if (choice < 0 || choice >= counts.length) throw new IllegalArgumentException();
    return 100 / (counts[choice] + 1);
  }
}
