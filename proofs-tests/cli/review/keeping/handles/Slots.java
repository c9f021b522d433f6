// SPDX-License-Identifier: Apache-2.0
// A ticket is an index into the store that has issued it.
public class Slots {
  public static final class Ticket {
    private final int index;

    private Ticket(int index) {
      this.index = index;
    }
  }

  private final java.util.ArrayList<Integer> values = new java.util.ArrayList<>();

  public Ticket put(int value) {
    values.add(value);
    return new Ticket(values.size() - 1);
  }

  public int get(Ticket ticket) {
    return values.get(ticket.index);
  }
}
