// SPDX-License-Identifier: Apache-2.0
public class Attempts {
  public static int firstGood(int[] codes) {
    if (codes == null) return -1;
    int next = 0, result = -1;
    boolean done = false;
    while (!done) {
      try {
        result = 100 / codes[next++];
        done = true;
      } catch (ArithmeticException e) {
        result = -1;
      } catch (ArrayIndexOutOfBoundsException e) {
        done = true;
      }
    }
    return result;
  }
}
