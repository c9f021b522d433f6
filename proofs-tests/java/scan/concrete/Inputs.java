// Inputs that the concrete pass builds. Each line with a bug says so.
import java.util.*;

public class Inputs {
  public static final class Host {
    private final String port;
    public Host(String text) {
      if (!text.matches("\\d+\\.\\d+\\.\\d+\\.\\d+(:\\d+)?")) throw new IllegalArgumentException();
      port = text.contains(":") ? text.substring(text.indexOf(':')) : null;
    }
    public int digits() { return port.length(); } // bug
  }

  public static final class Letter {
    private final int pages;
    private Letter(Draft draft) { pages = draft.pages; Objects.requireNonNull(draft.from); Objects.requireNonNull(draft.to); }
    public int price() { return 60 / (pages - 3); } // bug
  }

  public static final class Draft {
    private int pages;
    private String from, to;
    public Draft pages(int n) { pages = n; return this; }
    public Draft from(String name) { from = name; return this; }
    public Draft to(String name) { to = name; return this; }
    public Letter send() { return new Letter(this); }
  }

  public static final class Cloakroom {
    public static final class Ticket { private Ticket() {} }
    private final List<Ticket> open = new ArrayList<>();
    public Ticket leave() { open.add(new Ticket()); return open.get(open.size() - 1); }
    public void fetch(Ticket ticket) { assert !open.contains(ticket); } // bug
  }

  public static <T extends Comparable<T>> boolean exceeds(T[] all, T limit) { return all[1].compareTo(limit) > 0; } // bug
  public static int share(java.time.Duration time) { return 60 / time.getNano(); } // bug
  public static char option(String line) { return line.startsWith("--colour=") ? line.charAt(9) : ' '; } // bug
  public static int supplied(java.util.function.Supplier<String> text) { return text.get().charAt(0); } // bug

  public static int fields(String line) {
    int n = 0;
    for (int at = 0; (at = line.indexOf(';', at)) >= 0; ) n++; // bug
    return n;
  }

  public static Object head(Object any) {
    if (any instanceof java.util.List<?> list) return 6 / list.size(); // bug
    return any instanceof int[] cells ? cells[0] : any; // bug
  }

  public static final class Coin {
    private final int cents;
    private Coin(int cents) { this.cents = cents; }
    public static Coin penny() { return new Coin(1); }
    public static Coin nickel() { return new Coin(5); }
    public static Coin dime() { return new Coin(10); }
    public static Coin quarter() { return new Coin(25); }
    public static Coin half() { return new Coin(50); }
    public static Coin dollar() { return new Coin(100); }
  }

  public static int change(Coin[] purse) {
    return purse.length == 2 ? 100 / (purse[0].cents + purse[1].cents - 150) : 0; // bug
  }
}
