// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A nested interface publishes a copy of a private list of strings. */
public class Labels {
  private static final List<String> NAMES = List.of("half", "third");
  public interface Texts {
    List<String> ALL = List.copyOf(NAMES);
  }
  private final int parts;
  public Labels(int parts) { this.parts = Math.max(1, parts); }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
