// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;

/** A getter returns an invalid private constant in an Optional. */
public class Optionally {
  private static final Optionally NONE = new Optionally(0);
  public static Optional<Optionally> fallback() { return Optional.of(NONE); }
  private final int parts;
  private Optionally(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
