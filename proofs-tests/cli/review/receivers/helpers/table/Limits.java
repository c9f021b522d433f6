// SPDX-License-Identifier: Apache-2.0
// The limit of all gauges.
final class Limits {
  private static final class Limit { int most = 9; }
  private static final Limit SHARED = new Limit();
  static int most() { return SHARED.most; }
  static void set(int most) { SHARED.most = most; }
}
