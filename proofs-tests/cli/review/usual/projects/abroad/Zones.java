// SPDX-License-Identifier: Apache-2.0
package abroad;

public enum Zones implements post.Zone {
  EUROPE,
  WORLD;
  public int number() { return ordinal(); }
}
