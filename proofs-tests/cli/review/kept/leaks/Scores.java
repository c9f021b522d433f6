// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;

/** The array leaves inside an Optional. */
public class Scores {
  private final int[] best = new int[2];

  public Optional<int[]> best() { return Optional.of(best); }

  public boolean repOK() { return best != null && best.length == 2 && best[0] >= best[1]; }
}
