// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The enum gets an immutable list by its constructor, and the checker reads its size. */
public class Meal {
  public enum Menu {
    LIGHT(List.of("soup")),
    FULL(List.of("soup", "fish"));
    private final List<String> courses;
    Menu(List<String> courses) { this.courses = courses; }
  }
  private Menu menu = Menu.LIGHT;
  private int served;
  public void order(Menu next) {
    if (next == null) return;
    menu = next;
    served = 0;
  }
  public void serve() { if (served < menu.courses.size()) served++; }
  boolean repOK() { return menu != null && served >= 0 && served <= menu.courses.size(); }
}
