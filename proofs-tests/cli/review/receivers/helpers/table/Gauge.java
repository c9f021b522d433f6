// SPDX-License-Identifier: Apache-2.0
// A gauge whose limit is in a static object of another file.
public class Gauge {
  private int level;
  public boolean valid() { return level <= Limits.most(); }
  public void reset() { level = 0; Limits.set(0); }
  public void lower() { if (level > 0) level--; }
}
