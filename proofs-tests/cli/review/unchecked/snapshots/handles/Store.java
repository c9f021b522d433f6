// SPDX-License-Identifier: Apache-2.0
package handles;

import java.util.*;

/** Each result is immutable, and still belongs to its store. */
public class Store {
  public static final class Position {
    private final int number;

    private Position(int number) { this.number = number; }

    private int slot() { return number - 1; }
  }

  public static final class Ticket {
    private Ticket() {}
  }

  public static final class View {
    private final List<String> names;

    private View(List<String> names) { this.names = names; }
  }

  private int[] values = new int[0];
  private final List<String> names = new ArrayList<>();
  private final Map<Ticket, String> claims = new HashMap<>();

  public Position add(int value) {
    values = Arrays.copyOf(values, values.length + 1);
    names.add("n");
    return new Position(values.length);
  }

  public int get(Position position) { return values[position.slot()]; }

  public Ticket claim() {
    Ticket ticket = new Ticket();
    claims.put(ticket, "open");
    return ticket;
  }

  public int state(Ticket ticket) { return claims.get(ticket).length(); }

  public View view() { return new View(names); }

  public int sum(View view) {
    int sum = 0;
    for (int i = 0; i < view.names.size(); i++) sum += values[i];
    return sum;
  }
}
