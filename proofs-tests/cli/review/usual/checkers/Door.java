// SPDX-License-Identifier: Apache-2.0
import java.util.EnumSet;
import java.util.Set;

/** The checker reads a static enum set. */
public class Door {
  public enum State { OPEN, SHUT, BROKEN }
  private static final Set<State> SOUND = EnumSet.of(State.OPEN, State.SHUT);
  private State state = State.SHUT;
  public void open() { state = State.OPEN; }
  boolean repOK() { return SOUND.contains(state); }
}
