// SPDX-License-Identifier: Apache-2.0
// A frame whose invariant chooses between itself and its view.
class View { Frame frame; int zoom; }
public class Frame extends View {
  View view;
  public boolean valid() { View v = view != null ? view : this; return v.zoom > 0 && (v == this || v.frame == this); }
  public void blank() { if (view != null && view != this) zoom = 0; }
  public void open() { View v = new View(); v.frame = this; v.zoom = 1; view = v; }
  public void close() { view = null; }
}
