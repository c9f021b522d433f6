// SPDX-License-Identifier: Apache-2.0
// A timer whose base class casts itself.
abstract class Clock { boolean isSane() { Timer t = (Timer) this; return t.left >= 0 && t.then != t; } }
public class Timer extends Clock {
  Timer then;
  int left;
  public boolean valid() { return isSane(); }
  public void tick() { if (left > 0) left--; }
  public void skip() { left--; }
  public void unchain() { then = null; }
}
