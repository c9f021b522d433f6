// SPDX-License-Identifier: Apache-2.0
// A stock whose methods change others through lambdas, generic holders and the JDK.
import java.util.ArrayList;
import java.util.Arrays;
import java.util.function.Consumer;

public class Stock {
  public static class Box<T> {
    public T value;

    void with(Consumer<T> action) { if (value != null) action.accept(value); }
  }

  private int count;

  boolean valid() { return count >= 0; }

  private void drop() { count--; }

  public void byLambda(Box<Stock> box) { if (box != null && box.value != this) box.with(s -> s.count--); }
  public void byReference(Box<Stock> box) { if (box != null && box.value != this) box.with(Stock::drop); }
  public void byClassCast(Object o) { if (o != this && Stock.class.isInstance(o)) Stock.class.cast(o).drop(); }
  public <T extends Stock> void byBound(T other) { if (other != null) ((Stock) other).drop(); }
  public void byVarargs(Stock... all) { if (all != null) for (Stock s : all) if (s != null && s != this) s.drop(); }

  public Stock[] filled() { Stock s = new Stock(); s.drop(); Stock[] a = new Stock[1]; Arrays.fill(a, s); return a; }

  public ArrayList<Stock> inLoop() {
    ArrayList<Stock> all = new ArrayList<>();
    for (int i = 0; i < 2; i++) { Stock s = new Stock(); s.count = count - i; all.add(s); }
    return all;
  }
}
