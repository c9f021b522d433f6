// SPDX-License-Identifier: Apache-2.0
/** A counted loop whose limit is a final field. */
public class Trials {
  private final long rounds;

  public Trials() {
    rounds = 5_000_000_000L;
  }

  public long mix(long seed) {
    for (long i = 0; i < rounds; i++) seed = seed * 6364136223846793005L + (seed >>> 33) + 1;
    return seed;
  }
}
