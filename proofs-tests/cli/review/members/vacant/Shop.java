// SPDX-License-Identifier: Apache-2.0
// A shop whose tool knows its owner and its maker, of which the checker reads the owner.
public class Shop {
  public static final class Tool { private Shop owner; private Shop maker; private int wear; }
  private Tool tool;
  public boolean valid() { return tool == null || (tool.owner == this && tool.wear >= 0); }
  public void buy(Tool t) { if (t != null && t.owner == null) { t.owner = this; t.wear = 0; tool = t; } }
  public void claim(Tool t) { if (t != null && t.maker == null) { t.owner = this; t.wear = 0; tool = t; } }
  public void recall(Tool t) { if (t != null && t.maker == this) { t.owner = this; t.wear = 0; tool = t; } }
}
