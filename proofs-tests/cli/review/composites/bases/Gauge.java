// SPDX-License-Identifier: Apache-2.0
// A gauge whose base class compares its lock with another object.
abstract class Device { Object lock; int level; boolean isReady() { return lock != null && lock != this && level >= 0; } }
public class Gauge extends Device {
  public boolean valid() { return isReady(); }
  public void set(int to) { if (to >= 0) level = to; }
}
