// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Candidates of up to 10 nodes, the smallest first: every shape, with its derived fields. The checker chooses among them.
 * Up to 7 nodes, a shape has every colouring, or every heap order of distinct keys. A larger shape has every colouring with
 * equal black heights and the black one, or three heap orders. Each heap also comes with equal keys.
 */
final class SmallTrees {
  static final int MOST_NODES = 10;
  private static final int EXHAUSTIVE_UP_TO = 7;

  private enum Colours { BLACK, ANY, EQUAL_BLACK_HEIGHTS }

  private SmallTrees() {}

  static List<Input> of(Kind kind, Random random) {
    List<List<Shape>> black = shapes(MOST_NODES, Colours.BLACK);
    List<List<Shape>> any = kind.has("red") ? shapes(EXHAUSTIVE_UP_TO, Colours.ANY) : black;
    List<List<Shape>> level = kind.has("red") ? shapes(MOST_NODES, Colours.EQUAL_BLACK_HEIGHTS) : List.of();
    List<Input> inputs = new ArrayList<>();
    for (int size = 0; size <= MOST_NODES; size++) {
      List<Shape> shapes = new ArrayList<>((size <= EXHAUSTIVE_UP_TO ? any : black).get(size));
      if (size > EXHAUSTIVE_UP_TO && kind.has("red")) shapes.addAll(level.get(size));
      for (Shape shape : shapes) {
        Input input = Input.of(shape, kind);
        inputs.addAll(kind.isHeap() ? heaps(input, random) : List.of(input));
      }
    }
    return inputs;
  }

  /** Returns the shapes of each size. */
  private static List<List<Shape>> shapes(int mostNodes, Colours colours) {
    List<List<Shape>> bySize = new ArrayList<>(List.of(List.of(Shape.EMPTY)));
    for (int size = 1; size <= mostNodes; size++) {
      List<Shape> shapes = new ArrayList<>();
      for (int onTheLeft = 0; onTheLeft < size; onTheLeft++) {
        for (Shape left : bySize.get(onTheLeft)) {
          for (Shape right : bySize.get(size - 1 - onTheLeft)) {
            if (colours == Colours.EQUAL_BLACK_HEIGHTS && left.blackHeight() != right.blackHeight()) continue;
            shapes.add(Shape.of(left, right, false));
            if (colours != Colours.BLACK) shapes.add(Shape.of(left, right, true));
          }
        }
      }
      bySize.add(shapes);
    }
    return bySize;
  }

  private static List<Input> heaps(Input shape, Random random) {
    List<Input> heaps = new ArrayList<>(List.of(HeapOrders.equal(shape)));
    if (shape.nodes <= EXHAUSTIVE_UP_TO) {
      heaps.addAll(HeapOrders.all(shape));
    } else {
      for (int i = 0; i < 3; i++) heaps.add(HeapOrders.random(shape, random));
    }
    return heaps;
  }
}
