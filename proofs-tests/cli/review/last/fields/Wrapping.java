// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The public list of the singleton is an unmodifiable view of a list that nobody else has. */
public class Wrapping {
  public static final Wrapping INSTANCE = new Wrapping();
  private Wrapping() {}
  public final List<String> names = Collections.unmodifiableList(Arrays.asList("a"));
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
