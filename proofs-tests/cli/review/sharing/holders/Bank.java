// SPDX-License-Identifier: Apache-2.0
// An account that reaches other accounts through new objects.
public class Bank {
  private static final class Box { Bank b; Box(Bank b) { this.b = b; } }
  private record Pair(Bank a, Bank b) {}
  private static final class Found extends Exception {
    private static final long serialVersionUID = 1;
    final transient Bank b;
    Found(Bank b) { this.b = b; }
  }
  public interface Finder { Bank find(); }
  public static final class Ref implements Cloneable {
    public Bank b;
    Ref copy() throws CloneNotSupportedException { return (Ref) clone(); }
  }
  private static Bank main;
  private int n;
  private Bank peer;
  boolean valid() { return n >= 0; }
  public void set(int v) { if (v >= 0) n = v; }
  public void pair(Bank b) { peer = b; }
  public void elect() { main = this; }
  private static Bank main() { return main; }
  private static void chargeMain() { if (main != null) main.n--; }
  private void charge(Bank b) { if (b != null && b != this) b.n--; }
  public void boxed() { charge(new Box(peer).b); }
  public void recorded() { charge(new Pair(this, peer).b()); }
  public void arrayed() { for (Bank b : new Bank[] {peer}) charge(b); }
  public void arrayClone(Bank[] a) { if (a != null && a.length > 0) charge(a.clone()[0]); }
  public void copyOf(Bank[] a) { if (a != null && a.length > 0) charge(java.util.Arrays.copyOf(a, 1)[0]); }
  public void copied(Bank[] a) {
    if (a == null || a.length == 0) return;
    Bank[] c = new Bank[1]; System.arraycopy(a, 0, c, 0, 1); charge(c[0]);
  }
  public void refClone(Ref r) throws CloneNotSupportedException { if (r != null) charge(r.copy().b); }
  public void lambda() { Runnable r = () -> charge(peer); r.run(); }
  public void captured() { Bank p = peer; Runnable r = () -> charge(p); r.run(); }
  public void anonymous() { new Runnable() { @Override public void run() { charge(peer); } }.run(); }
  public void caught() { try { throw new Found(peer); } catch (Found f) { charge(f.b); } }
  public void found(Finder f) { if (f != null) charge(f.find()); }
  public void supplied(java.util.function.Supplier<Bank> s) { if (s != null) charge(s.get()); }
  public void listed() { var l = new java.util.ArrayList<Bank>(); l.add(peer); charge(l.get(0)); }
  public void optional() { java.util.Optional.ofNullable(peer).ifPresent(this::charge); }
  public void viaStatic() { charge(main()); }
  public void viaVoid() { if (main != this) chargeMain(); }
  public void ownLambda() { Runnable r = () -> n = 0; r.run(); }
  public void ownBox() { new Box(this).b.n = 0; }
  public void ownAnonymous() { new Runnable() { @Override public void run() { n = 1; } }.run(); }
  public void ownArray() { for (Bank b : new Bank[] {this}) b.n = 0; }
  public void readPeer() { if (peer != null) n = Math.max(peer.n, 0); }
}
