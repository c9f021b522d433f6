// SPDX-License-Identifier: Apache-2.0
package shop;

// An abstract class with a method that its heir does not override.
public abstract class Base {
  public int divideInherited(int by) { return 10 / by; }
}
