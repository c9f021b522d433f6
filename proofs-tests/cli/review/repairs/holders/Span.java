// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.function.*;

// A span whose start is not behind its end. Most methods give their caller one that is reversed.
public class Span implements Cloneable {
  public static class Agenda {
    public Span thisWeek;
  }

  public static class Overlap extends Exception {
    public Span common;
  }

  public static Span latest;
  private int from, to;

  boolean valid() { return from <= to; }

  public void extend() { if (to < 100) to++; }

  private Span reversed() {
    Span s = new Span();
    s.from = to;
    s.to = from;
    return s;
  }

  public List<Span> inList() { List<Span> all = new ArrayList<>(); all.add(reversed()); return all; }
  public Optional<Span> inOptional() { return Optional.of(reversed()); }
  public Object inUntypedArray() { return new Object[] {reversed()}; }
  public Agenda inAgenda() { Agenda a = new Agenda(); a.thisWeek = reversed(); return a; }
  public Supplier<Span> inSupplier() { Span s = reversed(); return () -> s; }
  public void toConsumer(Consumer<Span> sink) { if (sink != null) sink.accept(reversed()); }
  public void toStatic() { latest = reversed(); }

  public void inException(int at) throws Overlap {
    if (at == to) { Overlap o = new Overlap(); o.common = reversed(); throw o; }
  }

  public Span splitWithRest(Span[] rest) {
    if (rest != null && rest.length > 0) rest[0] = reversed();
    return new Span();
  }

  public Span[] clonedInArray() throws CloneNotSupportedException {
    Span s = (Span) clone();
    s.from = to;
    s.to = from;
    return new Span[] {s};
  }

  public Object cloned() throws CloneNotSupportedException {
    Span s = (Span) clone();
    s.from = to;
    s.to = from;
    return s;
  }

  public void endAllInList(ArrayList<Span> others) {
    if (others != null && !others.isEmpty() && others.get(0) != null && others.get(0) != this) others.get(0).to = to;
  }

  public void endAllInArray(Span[] others) {
    if (others != null && others.length > 0 && others[0] != null && others[0] != this) others[0].to = to;
  }

  public void endThisWeek(Agenda a) {
    if (a != null && a.thisWeek != null && a.thisWeek != this) a.thisWeek.to = to;
  }

  public void endUntyped(Object other) {
    if (other instanceof Span && other != this) ((Span) other).to = to;
  }

  // These keep the invariant.
  public int[] ends() { return new int[] {from, to}; }
  public void collapse(int[] old) { if (old != null && old.length > 0) old[0] = to; to = from; }
  public int firstStart(Span[] all) { return all == null || all.length == 0 || all[0] == null ? from : all[0].from; }
  public Span copy() { Span s = new Span(); s.from = from; s.to = to; return s; }
}
