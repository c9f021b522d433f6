// SPDX-License-Identifier: Apache-2.0
// A scene that is a sprite itself, and whose owner field has the type of an interface.
interface Host {}
class Sprite { Host host; int layer; }
public class Scene extends Sprite implements Host {
  private Sprite sprite;
  public boolean valid() { return sprite == null || (sprite.host == this && sprite.layer >= 0); }
  public void sink() { if (sprite != this) layer = -1; }
  public void spawn() { Sprite s = new Sprite(); s.host = this; sprite = s; }
}
