// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Rules {
  public static int most() { return 30; }
  public static post.Rule sameDay() { return () -> 0; }
}
