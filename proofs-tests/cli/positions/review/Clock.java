// SPDX-License-Identifier: Apache-2.0
/** A span of marks on a dial of 64. The hand may rest at 64 while the span is empty. */
public class Clock {
  private int[] marks = new int[64];
  private int hand, span, probe;

  boolean valid() {
    if (marks == null || marks.length != 64 || hand < 0 || hand > 64) return false;
    if (span < 0 || span > 60) return false;
    for (int k = 0, i = hand; k < span; k++, i = (i + 1) % 64)
      if (marks[i] < 0) return false;
    return true;
  }

  public void set(int at, int length) {
    if (at < 0 || at > 64 || length < 0 || length > 60 || at == 64 && length > 0) return;
    for (int i = 0; i < 64; i++) marks[i] = 0;
    hand = at;
    span = length;
  }

  public void mark(int at, int value) {
    if (at >= 0 && at < 64 && (value >= 0 || span == 0)) marks[at] = value;
  }

  public void tick() {
    if (span == 0 || hand == 64) return;
    hand = (hand + 1) % 64;
    span--;
  }

  public void tick_leavesHandAtEnd() {
    if (span == 0 || hand == 64) return;
    hand++;
    span--;
  }

  public void zero(int count) {
    for (int k = 0, i = hand & 63; k < count && k < 60; k++, i = (i + 1) & 63) marks[i] = 0;
  }

  public void zero_masksLate(int count) {
    for (int k = 0, i = hand; k < count && k < 60; k++, i = (i + 1) & 63) marks[i] = 0;
  }

  public void seek(int mark) {
    probe = (hand + 1) % 64;
    for (int k = 1; k < span && marks[probe] != mark; k++) probe = (probe + 1) % 64;
  }

  public void seek_fieldStartsAtEnd(int mark) {
    probe = hand + 1;
    for (int k = 1; k < span && marks[probe] != mark; k++) probe = (probe + 1) % 64;
  }

  public void spin(int turns) {
    int b = 0;
    for (int k = 0; k < turns; k++) b++;
    marks[b % 64] = 0;
  }

  public void spin_byteWraps(int turns) {
    byte b = 0;
    for (int k = 0; k < turns; k++) b++;
    marks[b % 64] = 0;
  }

  public void wind(int turns) {
    for (int c = 0; c < turns; c++) probe = c;
    tick();
  }

  public void wind_charNeverArrives(int turns) {
    for (char c = 0; c < turns; c++) probe = c;
    tick();
  }
}
