// SPDX-License-Identifier: Apache-2.0
// A count beside a list of the JDK, with a link to another inbox.
import java.util.ArrayList;
import java.util.List;

public class Inbox {
  private final List<String> items = new ArrayList<>();
  private int count;
  private Inbox forward;

  boolean valid() { return items != null && items.size() == count; }

  private boolean forwards() { return forward != null && forward.items != null && forward.items != items; }

  public void forwardOne(String s) { if (forwards()) forward.items.add(s); }
  public void clearForward() { if (forwards()) forward.items.clear(); }

  public void clear() { items.clear(); count = 0; }
  public int forwarded() { return forwards() ? forward.items.size() : 0; }
  public List<String> snapshot() { return new ArrayList<>(items); }
  public Inbox copy() { Inbox c = new Inbox(); c.items.addAll(items); c.count = c.items.size(); return c; }
}
