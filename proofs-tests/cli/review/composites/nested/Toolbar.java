// SPDX-License-Identifier: Apache-2.0
// A toolbar that is a tool itself, and keeps its tools in an array.
class Tool { Toolbar bar; boolean enabled; }
public class Toolbar extends Tool {
  private Tool[] tools;
  public boolean valid() {
    if (tools == null || tools.length != 1) return false;
    for (Tool t : tools) if (t != null && (t.bar != this || !t.enabled)) return false;
    return true;
  }
  public void disable() { if (tools[0] != this) enabled = false; }
  public void reset() { tools = new Tool[1]; }
}
