// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;

/** An object with a public array leaves only in an Optional. */
public class Supplied {
  public final int[] weights = {1};
  private Supplied() {}
  public static Optional<Supplied> find() { return Optional.of(new Supplied()); }
  public int share() { return 100 / weights[0]; }
  boolean repOK() { return weights != null && weights.length == 1 && weights[0] > 0; }
}
