// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The enum makes an immutable list in its constructor, and the checker reads its size. */
public class Wizard {
  public enum Flow {
    SHORT("name"),
    LONG("name", "mail");
    private final List<String> pages;
    Flow(String... pages) { this.pages = List.of(pages); }
  }
  private Flow flow = Flow.SHORT;
  private int page;
  public void start(Flow next) {
    if (next == null) return;
    flow = next;
    page = 0;
  }
  public void forward() { if (page + 1 < flow.pages.size()) page++; }
  boolean repOK() { return flow != null && page >= 0 && page < flow.pages.size(); }
}
