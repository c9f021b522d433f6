// SPDX-License-Identifier: Apache-2.0
package shop;

// Each method whose name says so divides by an argument.
public class Cart extends Base {
  public static class Line {
    public int divide(int by) { return 10 / by; }
  }

  public Cart() {}
  public Cart(int by) { total = 10 / by; }

  private int total;

  public int divide(int by) { return 10 / by; }
  public int divide(long by) { return 1; }
  public int divideAll(int... by) { return by == null || by.length == 0 ? 0 : 10 / by[0]; }
  public int divideNamed(String name, java.util.List<String> tags, int by) { return 10 / by; }
  public int divideLine(Line line, int by) { return 10 / by; }
  public int total() { return hidden(); }

  private int hidden() { return total; }
}
