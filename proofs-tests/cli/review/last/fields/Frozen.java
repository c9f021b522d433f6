// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The public list of the singleton is immutable. */
public class Frozen {
  public static final Frozen INSTANCE = new Frozen();
  private Frozen() {}
  public final List<String> names = List.of("a");
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
