// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;

/** An invalid private marker is only compared, in a method that returns an Optional. */
public class Quota {
  private static final Quota UNSET = new Quota(0);
  public static Quota of(int parts) { return new Quota(Math.max(1, parts)); }
  public Optional<Quota> ifSet() { return parts == UNSET.parts ? Optional.empty() : Optional.of(this); }
  private final int parts;
  private Quota(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
