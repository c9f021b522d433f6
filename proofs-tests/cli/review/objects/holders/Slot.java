// SPDX-License-Identifier: Apache-2.0
// A slot that is also known by an interface. Most methods give their caller one that is reversed.
import java.util.ArrayList;
import java.util.List;

public class Slot implements Timed {
  private int from, to;

  boolean valid() { return from <= to; }

  public int start() { return from; }

  private Slot reversed() { Slot s = new Slot(); s.from = to; s.to = from; return s; }
  private Timed part(int a, int b) { Slot s = new Slot(); s.from = a; s.to = b; return s; }
  private void addTo(List<Slot> all) { all.add(this); }
  private Timed self() { return this; }

  public Timed[] splitAt(int at) { return new Timed[] {part(from, at), part(at, to)}; }
  public List<Timed> listAt(int at) { List<Timed> all = new ArrayList<>(); all.add(part(from, at)); return all; }
  public Timed[] byVariable() { Timed t = reversed(); return new Timed[] {t}; }
  public Timed[] byChoice(Timed other) { Timed t = other != null ? other : reversed(); return new Timed[] {t}; }
  public List<Slot> addsItself() { List<Slot> all = new ArrayList<>(); reversed().addTo(all); return all; }
  public Timed[] bySelf() { return new Timed[] {reversed().self()}; }
  public Timed asResult(int at) { return part(from, at); }
  public Runnable byLambda() { return reversed()::start; }

  public Timed asAnonymous() { return reversed().view(); }
  private Timed view() { return new Timed() { public int start() { return to; } }; }

  public Timed whole() { return part(from, to); }
}

interface Timed {
  int start();
}
