// SPDX-License-Identifier: Apache-2.0
// A limit in static settings that have a link to their defaults.
public class Upload {
  static class Settings { int max = 10; Settings defaults; }
  static final Settings SETTINGS = new Settings();
  int size;
  public boolean valid() { return size >= 0 && size <= SETTINGS.max; }
  public void fit() { SETTINGS.max = size; }
  public void resize(int to) { if (to >= 0 && to <= SETTINGS.max) size = to; }
  public void forbid() { SETTINGS.max = -1; }
}
