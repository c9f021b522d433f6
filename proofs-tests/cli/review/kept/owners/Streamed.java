// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.stream.IntStream;

/** A stream only reads the array. */
public class Streamed {
  private final int[] pair = {1, 2};

  public IntStream stream() { return Arrays.stream(pair); }

  public boolean repOK() { return pair != null && pair.length == 2 && pair[0] <= pair[1]; }
}
