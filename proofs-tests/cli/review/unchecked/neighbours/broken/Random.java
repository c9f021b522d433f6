// SPDX-License-Identifier: Apache-2.0
public class Random {
  public int nextInt(int bound) { return bound }
}
