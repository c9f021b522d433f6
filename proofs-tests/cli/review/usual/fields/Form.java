// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A public immutable list holds a builder that the checker reads. */
public class Form {
  public final List<StringBuilder> lines = List.of(new StringBuilder("name"));
  public char initial() { return lines.get(0).charAt(0); }
  boolean repOK() { return lines.size() == 1 && lines.get(0).length() > 0; }
}
