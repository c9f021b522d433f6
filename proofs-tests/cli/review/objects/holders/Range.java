// SPDX-License-Identifier: Apache-2.0
// A range whose checker exempts a constant of its class.
public class Range {
  public static final Range EMPTY = new Range(0, -1);
  private int from, to;

  private Range(int from, int to) { this.from = from; this.to = to; }

  public static Range point(int at) { return new Range(at, at); }

  boolean valid() { return this == EMPTY || from <= to; }

  // The point may lie outside.
  public Range[] splitAt(int at) { return new Range[] {new Range(from, at), new Range(at, to)}; }

  public void clip(Range[] all) {
    if (all != null && all.length > 0 && all[0] != null && all[0] != this) all[0].to = to;
  }
}
