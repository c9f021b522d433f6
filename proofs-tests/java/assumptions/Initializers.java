// columns inconclusive; unchanged inconclusive; perSize safe
/** An initializer may have run long before the call. */
class Initializers {
  static class Settings {
    private static int width;
    static void clear() { width = 0; }
    private static class Loader {
      static { width = 80; }
      static void load() {}
    }
    static int columns() { Loader.load(); return 800 / width; }
  }

  static class Scale {
    private static int factor = 1;
    static void set(int f) { factor = f; }
    private static class Frozen { static final int FACTOR = factor; }
    static void unchanged() { assert Frozen.FACTOR == factor; }
  }

  static class Parent { static final int[] SIZES = {4}; }
  static class Child extends Parent {
    static final int TWICE = 2 * SIZES[0];
    static int perSize() { return 8 / SIZES[0] + 8 / TWICE; }
  }
}
