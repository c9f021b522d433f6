// SPDX-License-Identifier: Apache-2.0
/** The usual walk over a list whose links are public. */
public class Cells {
  public int value;
  public Cells next;

  public Cells(int value) {
    this.value = value;
  }

  public static int length(Cells first) {
    int length = 0;
    for (Cells at = first; at != null; at = at.next) length++;
    return length;
  }
}
