// SPDX-License-Identifier: Apache-2.0
/** The initializer of the enum links each constant to the next, and the checker reads the link. */
public class Phase {
  enum Light {
    RED,
    GREEN;
    private Light next;
    static {
      RED.next = GREEN;
      GREEN.next = RED;
    }
  }
  private Light light = Light.RED;

  public void advance() { light = light.next; }

  public boolean repOK() { return light != null && light.next != null; }
}
