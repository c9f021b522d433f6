// SPDX-License-Identifier: Apache-2.0
import java.util.function.Supplier;

/** A public supplier gives an invalid private constant. */
public class Batch {
  private static final Batch EMPTY = new Batch(0);
  public static Supplier<Batch> fallback() { return () -> EMPTY; }
  private final int parts;
  private Batch(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
