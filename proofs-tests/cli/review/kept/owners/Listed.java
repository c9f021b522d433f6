// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** The list leaves as a read-only iterator and as a copy. */
public class Listed {
  private final List<String> names = new ArrayList<>();

  public Iterator<String> names() { return Collections.unmodifiableList(names).iterator(); }

  public List<String> copy() { return new ArrayList<>(names); }

  public boolean repOK() { return names != null && names.size() <= 3; }
}
