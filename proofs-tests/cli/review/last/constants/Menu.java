// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A valid constant has an invalid one in a public list. */
public class Menu {
  public static final Menu ROOT = new Menu(1, List.of(new Menu(0, List.of())));
  public final List<Menu> children;
  private final int parts;
  private Menu(int parts, List<Menu> children) {
    this.parts = parts;
    this.children = children;
  }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
