// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntSupplier;

/** An invalid constant has the type of an interface. */
public final class Typed implements IntSupplier {
  public static final IntSupplier NONE = new Typed(0);
  private final int parts;
  private Typed(int parts) { this.parts = parts; }

  public static Typed of(int parts) { return new Typed(Math.max(1, parts)); }

  public int getAsInt() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
