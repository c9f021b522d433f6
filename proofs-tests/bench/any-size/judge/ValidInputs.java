// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** The inputs of one kind that a checker accepts, each with its keys. Mutants with equal checkers share them. */
final class ValidInputs {
  private static final int EVERY_KEY_UP_TO = 30;
  private static final int EXTREME_KEYS_UP_TO = 6;
  private static final int SAMPLED_NODES = 16;
  private static final int PERTURBED_TREES = 60;

  /** An input, and the arguments for a method that takes a key. */
  record Case(Input input, int[] keys) {}

  final Kind kind;
  private final long seed;
  private final List<Input> small;
  private final List<Input> large;
  private final Map<String, List<Case>> byChecker = new HashMap<>();

  ValidInputs(Kind kind, long seed) {
    this.kind = kind;
    this.seed = seed;
    small = SmallTrees.of(kind, new Random(seed));
    large = LargeTrees.of(kind, new Random(seed));
  }

  /** Returns the cases of the subject's checker, which the digest names. The smallest come first. */
  List<Case> of(Subject subject, String digest) {
    return byChecker.computeIfAbsent(digest, unused -> choose(subject, new Random(seed)));
  }

  private List<Case> choose(Subject subject, Random random) {
    List<Input> validSmall = accepted(subject, small);
    List<Input> validLarge = accepted(subject, large);
    // A rejected tree may have a valid neighbour, so the smallest are perturbed whatever the checker says.
    List<Input> bases = new ArrayList<>(small.stream().filter(tree -> tree.nodes <= 3).toList());
    bases.addAll(sample(validSmall.stream().filter(tree -> tree.nodes > 3 && tree.nodes <= 6).toList(), random));
    bases.addAll(sample(validSmall.stream().filter(tree -> tree.nodes > 6).toList(), random));
    bases.addAll(validLarge);
    List<Input> valid = new ArrayList<>(validSmall);
    valid.addAll(validLarge);
    for (Input base : bases) valid.addAll(accepted(subject, neighbours(base, random)));
    valid.sort(Comparator.comparingInt(input -> input.nodes));
    return valid.stream().map(input -> new Case(input, keys(input, random))).toList();
  }

  private static List<Input> sample(List<Input> inputs, Random random) {
    List<Input> shuffled = new ArrayList<>(inputs);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, Math.min(PERTURBED_TREES, shuffled.size()));
  }

  /** Perturbs every node of a small tree, and one node of a large tree. */
  private List<Input> neighbours(Input tree, Random random) {
    if (tree.nodes > SmallTrees.MOST_NODES) {
      int node = random.nextInt(random.nextBoolean() ? 3 : tree.nodes);
      return new Perturbations(tree, kind).at(node, new int[] {-1, tree.get(node, Input.LEFT), random.nextInt(tree.nodes)});
    }
    int[] targets = IntStream.range(-1, tree.nodes).toArray();
    List<Input> neighbours = new ArrayList<>();
    for (int node = 0; node < tree.nodes; node++) neighbours.addAll(new Perturbations(tree, kind).at(node, targets));
    return neighbours;
  }

  private static List<Input> accepted(Subject subject, List<Input> inputs) {
    return inputs.stream().filter(input -> accepts(subject, input)).toList();
  }

  /** An input on which the checker fails, or needs over 200 steps for each node, is left out. */
  private static boolean accepts(Subject subject, Input input) {
    subject.load(input);
    Fuel.fill(100 + 200 * input.nodes);
    try {
      return subject.valid();
    } catch (RuntimeException | StackOverflowError | Fuel.Exhausted failure) {
      return false;
    }
  }

  /** Returns each key and each gap. In a large tree, it takes those beside the root and beside random nodes. */
  private static int[] keys(Input input, Random random) {
    boolean isComplete = input.nodes <= EVERY_KEY_UP_TO;
    int nodes = isComplete ? input.nodes : SAMPLED_NODES;
    int[] keys = new int[3 * nodes + 3];
    for (int i = 0; i < nodes; i++) {
      int key = input.get(isComplete || i == 0 ? i : random.nextInt(input.nodes), Input.KEY);
      keys[3 * i] = key - 1;
      keys[3 * i + 1] = key;
      keys[3 * i + 2] = key + 1;
    }
    if (input.nodes <= EXTREME_KEYS_UP_TO || !isComplete) {
      keys[3 * nodes] = Integer.MIN_VALUE;
      keys[3 * nodes + 1] = Integer.MAX_VALUE;
    }
    Arrays.sort(keys);
    int distinct = 1;
    for (int key : keys) {
      if (key != keys[distinct - 1]) keys[distinct++] = key;
    }
    return Arrays.copyOf(keys, distinct);
  }
}
