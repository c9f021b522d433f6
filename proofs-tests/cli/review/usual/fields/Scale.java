// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.List;

/** A public field has a list from an array, whose cells callers can set. */
public class Scale {
  public final List<Integer> notes = Arrays.asList(1, 2);
  public int share() { return 100 / notes.get(0); }
  boolean repOK() { return !notes.isEmpty() && notes.get(0) > 0; }
}
