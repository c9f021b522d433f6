// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The checker does not read the public list of the singleton. */
public class Notes {
  public static final Notes INSTANCE = new Notes();
  private Notes() {}
  public final List<String> notes = new ArrayList<>();
  private int count = 1;
  public int share() { return 100 / count; }
  boolean repOK() { return count > 0; }
}
