// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Rare extends post.Stamp {
  public int year;
  public int age() { return 2000 - year; }
}
