// SPDX-License-Identifier: Apache-2.0
/** The initializer of the enum links opposite constants, and the checker reads the link. */
public class Heading {
  enum Way {
    UP,
    DOWN;
    private Way opposite;
    static {
      UP.opposite = DOWN;
      DOWN.opposite = UP;
    }
  }
  private Way ahead = Way.UP, behind = Way.DOWN;

  public void turn() {
    Way old = ahead;
    ahead = behind;
    behind = old;
  }

  public boolean repOK() {
    return ahead != null && behind != null && ahead.opposite == behind && behind.opposite == ahead;
  }
}
