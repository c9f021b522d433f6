// SPDX-License-Identifier: Apache-2.0
import java.util.Collections;
import java.util.Set;

/** The public set of the singleton is a singleton set. */
public class Single {
  public static final Single INSTANCE = new Single();
  private Single() {}
  public final Set<String> names = Collections.singleton("a");
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
