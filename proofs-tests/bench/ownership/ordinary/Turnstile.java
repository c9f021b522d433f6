public class Turnstile {
  private enum State { LOCKED, OPEN }

  private State state = State.LOCKED;
  private int credit;

  public void coin() {
    if (credit < 5) credit++;
    state = State.OPEN;
  }

  public void pass() {
    if (state == State.LOCKED) throw new IllegalStateException("pay first");
    if (--credit == 0) state = State.LOCKED;
  }

  boolean valid() { return state != null && credit >= 0 && credit <= 5 && (state == State.OPEN) == (credit > 0); }
}
