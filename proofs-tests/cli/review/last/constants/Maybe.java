// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;

/** A class with a factory returns an invalid private constant in an Optional. */
public class Maybe {
  private static final Maybe NONE = new Maybe(0);
  public static Optional<Maybe> fallback() { return Optional.of(NONE); }
  public static Maybe of(int parts) { return new Maybe(Math.max(1, parts)); }
  private final int parts;
  private Maybe(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
