// SPDX-License-Identifier: Apache-2.0
// A chain that is its own node. Its checker reads the link upwards, but descends only downwards.
public class Layer {
  private int width;
  private Layer above, below;

  boolean valid() { return width >= 0 && above != this && (below == null || below.valid()); }

  // The new layer has a negative width if this one has none.
  public void cover() {
    Layer top = new Layer();
    top.width = width - 1;
    top.below = this;
    above = top;
  }

  // The same fault in a layer that does not link this one.
  public void label() { Layer top = new Layer(); top.width = width - 1; above = top; }

  public Layer above() { return above; }
}
