// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** Amounts that are not negative. Its loops write cells that may be the same. */
public class Stock {
  private static int written;
  private int[] amounts;

  public Stock(int capacity) {
    amounts = new int[Math.max(capacity, 1)];
  }

  boolean valid() {
    if (amounts == null) return false;
    for (int amount : amounts)
      if (amount < 0) return false;
    return true;
  }

  public void set(int at, int amount) {
    if (at >= 0 && at < amounts.length && amount >= 0) amounts[at] = amount;
  }

  public void search(int key) {
    int low = 0, high = amounts.length - 1;
    while (low < high) {
      int middle = low + (high - low) / 2;
      if (amounts[middle] < key) low = middle + 1;
      else high = middle;
    }
    if (low < amounts.length) amounts[low] = 0;
  }

  public void search_stalls(int key) {
    int low = 0, high = amounts.length - 1;
    while (low < high) {
      int middle = low + (high - low) / 2;
      if (amounts[middle] < key) low = middle > 50 ? middle : middle + 1;
      else high = middle;
    }
    if (low < amounts.length) amounts[low] = 0;
  }

  public void take(int from, int to) {
    if (from < 0 || to < 0 || from >= amounts.length || to >= amounts.length || from == to) return;
    for (int n = Math.min(amounts[from], amounts[to]); n > 0; n--) {
      amounts[from]--;
      amounts[to]--;
    }
  }

  public void take_twiceFromOneCell(int from, int to) {
    if (from < 50 || to < 0 || from >= amounts.length || to >= amounts.length) return;
    for (int n = Math.min(amounts[from], amounts[to]); n > 0; n--) {
      amounts[from]--;
      amounts[to]--;
    }
  }

  public void mirror() {
    for (int i = 0, j = amounts.length - 1; i < j; i++, j--) {
      int left = amounts[i];
      amounts[i] = amounts[j];
      amounts[j] = left;
    }
  }

  public void mirror_marksMiddle() {
    if (amounts.length < 50) return;
    for (int i = 0, j = amounts.length - 1; i <= j; i++, j--) {
      amounts[i] = -1;
      int right = amounts[j];
      amounts[j] = 0;
      amounts[i] = right;
    }
  }

  public void cap() {
    for (int i = 1; i < amounts.length; i++) amounts[i] = Math.min(amounts[i], amounts[0]);
  }

  public void cap_changesItsBound() {
    if (amounts.length < 50) return;
    for (int i = 1; i < amounts.length; i++) amounts[0] = amounts[0] - Math.min(amounts[i], 1);
  }

  public void renew() {
    int[] made = new int[amounts.length];
    Arrays.fill(made, -1);
    for (int i = 0; i < made.length; i++) made[i] = amounts[i];
    amounts = made;
  }

  public void renew_skipsOddEnd() {
    if (amounts.length < 50) return;
    int[] made = new int[amounts.length];
    Arrays.fill(made, -1);
    for (int i = 0; i < made.length - 1; i += 2) {
      made[i] = amounts[i];
      made[i + 1] = amounts[i + 1];
    }
    amounts = made;
  }

  public void number() {
    written = 0;
    for (int i = 0; i < amounts.length; i++) amounts[i] = written++;
  }

  public void number_staticCounterWraps() {
    if (amounts.length < 50) return;
    written = Integer.MAX_VALUE - 49;
    for (int i = 0; i < amounts.length; i++) amounts[i] = written++;
  }
}
