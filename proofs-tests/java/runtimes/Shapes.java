// corners safe; ratio violation 20; dot violation 27; last safe; sequenced inconclusive
/** Switches on patterns, on unknown input. */
class Shapes {
  sealed interface Shape permits Circle, Box, Mark {}
  record Circle(int radius) implements Shape {}
  record Box(int width, int height) implements Shape {}
  enum Mark implements Shape { DASH, DOT }

  static int corners(Shape s) {
    return switch (s) {
      case null -> -1;
      case Box b -> 4;
      case Circle c -> 0;
      case Mark m -> 0;
    };
  }

  static int ratio(Shape s) {
    return switch (s) {
      case Box(int width, int height) when width > 0 -> width / height;
      case null, default -> 1;
    };
  }

  static void dot(Shape s) {
    switch (s) {
      case Mark.DOT -> { assert false; }
      case null, default -> {}
    }
  }

  static int last(int n) {
    java.util.List<String> all = new java.util.ArrayList<>();
    for (int i = 0; i < n; i++) all.addFirst("x");
    return all.isEmpty() ? 0 : all.getLast().length();
  }

  /** It fails beyond the bounds, on a supertype that the abstract models lack. */
  static void sequenced(int n) {
    Object set = new java.util.LinkedHashSet<String>();
    int turns = 0;
    while (turns < n) turns++;
    assert turns != 1_000_000_007 || !(set instanceof java.util.SequencedSet);
  }
}
