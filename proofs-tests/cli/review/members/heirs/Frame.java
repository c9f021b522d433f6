// SPDX-License-Identifier: Apache-2.0
// A frame that is a view itself, and whose child view knows its parent.
class View { Frame parent; int size; }
public class Frame extends View {
  private View child;
  public boolean valid() { return child == null || (child.parent == this && child.size >= 0); }
  public void attach(View v) { if (v != null && v.parent == null && v.size >= 0) { v.parent = this; child = v; } }
  public void steal(View v) { if (v != null && v.size >= 0) { v.parent = this; child = v; } }
  public void detach() { if (child == this) child = null; parent = null; }
  public void hide() { if (child != this) size = -1; }
}
