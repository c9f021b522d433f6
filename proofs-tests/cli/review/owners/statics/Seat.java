// SPDX-License-Identifier: Apache-2.0
// A seat whose checker reads a limit that all seats share.
public class Seat {
  private static int limit = 10;
  private static Seat last;
  private int number;

  public Seat() { last = this; }

  boolean valid() { return number >= 0 && number <= limit; }

  public void takeLast() { number = limit < 0 ? number : limit; }
  public void shiftLast() { if (last != null && last != this) last.number--; }

  // The newest seat may lie above the new limit.
  public void shrink() { if (last != null && last != this) limit = number; }
}
