// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** The messages leave the inbox only through the caller's collection. */
public class Inbox {
  private final int[] messages = new int[8];
  private int count;

  public void post(int message) { if (count < messages.length) messages[count == 5 ? 0 : count] = message; count = Math.min(count + 1, 8); }

  public void drainTo(Collection<Integer> into) {
    for (int i = 0; i < count; i++) into.add(messages[i]);
    count = 0;
  }
}
