// SPDX-License-Identifier: Apache-2.0
// A span whose methods return a sound one, and pass a reversed one through an argument.
public class Window {
  public static class Rest {
    public Window window;
  }

  private int from, to;

  boolean valid() { return from <= to; }

  public Window split(Rest rest) {
    if (rest != null) { rest.window = new Window(); rest.window.from = 1; }
    return new Window();
  }

  public Window splitInto(java.util.ArrayList<Window> rest) {
    if (rest != null) { Window w = new Window(); w.from = 1; rest.add(w); }
    return new Window();
  }

  public Object inUntypedList() {
    Window w = new Window();
    w.from = 1;
    java.util.ArrayList<Window> all = new java.util.ArrayList<>();
    all.add(w);
    return all;
  }
}
