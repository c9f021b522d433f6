// SPDX-License-Identifier: Apache-2.0
// Overloads of which one or two are not private.
public class Ratio {
  public int of(int a) { return of(10, a); }
  private int of(int a, int b) { return a / b; }

  private int half(int a, int b) { return a / b; }
  public int half(int a) { return half(a, 2); }

  public int both(int a) { return a; }
  int both(int a, int b) { return a / b; }
}
