// SPDX-License-Identifier: Apache-2.0
// A tab whose page is declared as a base class, and which takes further tabs.
class Page { Tab tab; int width; }
public class Tab extends Page {
  Page page;
  public boolean valid() { return page == null || (page.tab == this && page.width > 0); }
  public void show(Tab t) { if (t != null && null == t.tab) { t.tab = this; t.width = 1; page = t; } }
  public void showEither(Tab t) { if (t != null && (t.tab == null || t.tab == this)) { t.tab = this; t.width = 1; page = t; } }
  public void hide(Tab t) { if (t != null && t.page == null && t != page) t.width = 0; }
  public void hideAlias(Tab t) { if (t != null && t.tab == null) { Page p = t; p.width = 0; } }
}
