// SPDX-License-Identifier: Apache-2.0
// A pane and a label that implement one interface, each with an owner field of its own.
interface Widget { Pane pane(); }
final class Caption implements Widget { Pane pane; public Pane pane() { return pane; } }
public class Pane implements Widget {
  private Pane outer;
  private Widget content;
  public Pane pane() { return outer; }
  public boolean valid() { return content == null || content.pane() == this; }
  public void undock() { if (content != this) outer = null; }
  public void label() { Caption c = new Caption(); c.pane = this; content = c; }
}
