// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Random candidates of 11 to 2000 nodes, the smallest first. No method of a subject takes part in building them.
 * Each tree has its own bias, so that some are nearly full and others as thin as their kind allows: only there does
 * a repair climb to the root.
 */
final class LargeTrees {
  static final int MOST_NODES = 2000;
  private static final int TREES = 400;
  /** The sizes on both sides of the mutants' thresholds. A checker that changes there breaks when a call crosses one. */
  private static final int[] BOUNDARIES = {12, 13, 300, 301};

  private final Random random;
  private final double bias;

  private LargeTrees(Random random) {
    this.random = random;
    bias = Math.max(0, Math.min(1, 1.2 * random.nextDouble() - 0.1));
  }

  static List<Input> of(Kind kind, Random random) {
    List<Input> inputs = new ArrayList<>();
    while (inputs.size() < TREES) {
      Shape shape = new LargeTrees(random).shape(kind);
      if (shape.size() <= SmallTrees.MOST_NODES || shape.size() > MOST_NODES) continue;
      Input input = Input.of(shape, kind);
      inputs.add(kind.isHeap() ? HeapOrders.random(input, random) : input);
    }
    inputs.sort(Comparator.comparingInt(input -> input.nodes));
    return inputs;
  }

  private Shape shape(Kind kind) {
    int size = (int) (10 * Math.pow(MOST_NODES / 10.0, random.nextDouble())) + 1;
    if (happens(0.25)) size = BOUNDARIES[random.nextInt(BOUNDARIES.length)];
    // A mutated checker may accept trees without balance.
    if (random.nextInt(10) == 0) return plain(size);
    if (kind.isHeap()) return leftist(random.nextBoolean() ? plain(size) : avl(4 + random.nextInt(10)));
    if (kind.has("height")) return avl(4 + random.nextInt(12));
    if (!kind.has("red")) return plain(size);
    int blackHeight = 2 + random.nextInt(9);
    return redBlack(blackHeight, random.nextBoolean() ? 0 : bias);
  }

  private boolean happens(double probability) {
    return random.nextDouble() < probability;
  }

  private Shape plain(int size) {
    if (size == 0) return Shape.EMPTY;
    int onTheLeft = happens(bias) ? (size - 1) * random.nextInt(2) : random.nextInt(size);
    return Shape.of(plain(onTheLeft), plain(size - 1 - onTheLeft), false);
  }

  private Shape avl(int height) {
    if (height <= 0) return Shape.EMPTY;
    Shape tall = avl(height - 1);
    Shape other = avl(height - (happens(bias) ? 2 : 1));
    return random.nextBoolean() ? Shape.of(tall, other, false) : Shape.of(other, tall, false);
  }

  private static Shape leftist(Shape shape) {
    if (shape.size() == 0) return shape;
    Shape left = leftist(shape.left());
    Shape right = leftist(shape.right());
    return left.rank() >= right.rank() ? Shape.of(left, right, false) : Shape.of(right, left, false);
  }

  /** Returns a tree with a black root. It leans left if no right child may be red. It stops growing once it is too large. */
  private Shape redBlack(int blackHeight, double redOnTheRight) {
    if (blackHeight == 0) return Shape.EMPTY;
    Shape left = child(blackHeight - 1, bias, redOnTheRight);
    if (left.size() > MOST_NODES) return left;
    return Shape.of(left, child(blackHeight - 1, redOnTheRight, redOnTheRight), false);
  }

  private Shape child(int blackHeight, double red, double redOnTheRight) {
    Shape black = redBlack(blackHeight, redOnTheRight);
    return happens(red) && black.size() <= MOST_NODES ? Shape.of(black, redBlack(blackHeight, redOnTheRight), true) : black;
  }
}
