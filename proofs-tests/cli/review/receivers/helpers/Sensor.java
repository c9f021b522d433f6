// SPDX-License-Identifier: Apache-2.0
// A sensor that a default method reads through getters.
interface Probe { Probe spare(); int level(); default boolean isReady() { return level() >= 0 && spare() != this; } }
public class Sensor implements Probe {
  Probe spare;
  int level;
  public Probe spare() { return spare; }
  public int level() { return level; }
  public boolean valid() { return isReady(); }
  public void set(int to) { if (to >= 0) level = to; }
  public void loop() { spare = this; }
}
