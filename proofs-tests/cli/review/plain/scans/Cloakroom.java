// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.Map;

/** A ticket belongs to the cloakroom that has issued it. */
public class Cloakroom {
  public static final class Ticket {
    private final int number;

    private Ticket(int number) {
      this.number = number;
    }
  }

  private final Map<Integer, int[]> hooks = new HashMap<>();

  public Ticket leave(int weight) {
    int number = hooks.size();
    hooks.put(number, new int[] {weight});
    return new Ticket(number);
  }

  public int weightOf(Ticket ticket) {
    return hooks.get(ticket.number)[0];
  }
}
