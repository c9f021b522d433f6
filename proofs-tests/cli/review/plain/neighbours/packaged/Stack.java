// SPDX-License-Identifier: Apache-2.0
package exercises;

public class Stack {
  public int size;
}
