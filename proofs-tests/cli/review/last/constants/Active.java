// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicReference;

/** A public atomic reference starts with an invalid object. */
public class Active {
  public static final AtomicReference<Active> CURRENT = new AtomicReference<>(new Active(0));
  private final int parts;
  private Active(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
