// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** The checker and the method only read the static list. */
public class Looked {
  private static final List<Integer> SCALES = List.of(2, 5);
  private int count;
  public int scaled() {
    return count / SCALES.size();
  }
  boolean repOK() {
    return count >= 0 && count < SCALES.size();
  }
}
