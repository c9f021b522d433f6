// SPDX-License-Identifier: Apache-2.0
// A dialog that is a control itself, and whose inner classes write its fields.
class Control { Dialog dialog; int width; int color; }
public class Dialog extends Control {
  private Control control;
  private int room;
  public boolean valid() { return control == null || (control.dialog == this && control.width <= room); }
  public class Handle {
    public void drag(int to) { if (control != Dialog.this) width = to; }
    public void tearOff() { if (control != Dialog.this) dialog = null; }
    public void paint(int c) { color = c; }
    public void widen(int to) { if (to > room) room = to; }
    public void narrow(int to) { room = to; }
    public class Grip {
      public void pull(int to) { if (control != Dialog.this) width = to; }
    }
  }
  public void dragByHandle(int to) { new Handle().drag(to); }
  public void widenByHandle(int to) { new Handle().widen(to); }
}
