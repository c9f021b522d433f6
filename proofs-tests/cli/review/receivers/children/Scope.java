// SPDX-License-Identifier: Apache-2.0
// A scope whose static invariant checks its inner scope.
public class Scope {
  Scope outer;
  Scope inner;
  int end;
  public static boolean valid(Scope self) { return self.inner == null || (self.inner.outer == self && self.inner.end <= self.end); }
  public void extend(int to) { if (to > end) end = to; }
  public void close() { inner = null; }
}
