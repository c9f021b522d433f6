// SPDX-License-Identifier: Apache-2.0
/** The checker and the method both print a trace. */
public class Tracing {
  private int count;
  public void reset() {
    System.err.println("reset");
    count = 0;
  }
  boolean repOK() {
    System.err.println("checking");
    return count >= 0;
  }
}
