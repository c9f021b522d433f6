// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker reads a public static list. */
public class Channel {
  public static final List<String> NAMES = new ArrayList<>(List.of("one"));
  private int index;
  public String name() { return NAMES.get(index); }
  boolean repOK() { return index >= 0 && index < NAMES.size(); }
}
