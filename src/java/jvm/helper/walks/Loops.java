// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The loops and the long arguments of one long walk. Their sizes lie around the constants of the code. */
final class Loops {
  private static final int MOST_LOOPS = 3, LEAST_SIZE = 6, MOST_GROWTH = 1024, MOST_TURNS = 4096, LARGE = 300;
  /** A capacity may be computed, and a byte wraps without any constant. */
  private static final List<Integer> USUAL_SIZES = List.of(32, 128);

  private final List<Object> constants;
  private final Domain domain;
  private int left = MOST_LOOPS, growth;

  Loops(List<Object> constants, Domain domain) {
    this.constants = constants;
    this.domain = domain;
  }

  /** Returns whether the next writing call begins a loop. */
  boolean isDue() {
    return left > 0 && growth < MOST_GROWTH && domain.below(left == MOST_LOOPS ? 2 : 6) == 0;
  }

  /** Returns a size for each of two operands. */
  int sizeOfOperand() {
    return size(MOST_GROWTH / 4);
  }

  private int size(int most) {
    List<Integer> sizes = new ArrayList<>();
    for (Object constant : constants)
      if (constant instanceof Integer n && n >= LEAST_SIZE && n <= most) sizes.add(n);
    int size = domain.pick(sizes.isEmpty() || domain.below(4) == 0 ? USUAL_SIZES : sizes);
    size = domain.pick(List.of(size - 1, size + 1, size + 1, 2 * size + 1));
    growth += size;
    return size;
  }

  /** The second call may be null. Two calls in turn can leave a structure small, so they may go on for longer. */
  Term of(Term first, Term second) {
    left--;
    boolean counts = domain.below(3) > 0;
    Term call = counts ? counting(first, domain, 0) : first;
    if (second != null) return Term.inTurn(call, counts ? counting(second, domain, 0) : second, size(MOST_TURNS));
    return call.asLoop(size(MOST_GROWTH));
  }

  /** Equal keys would not fill a set or a map, so one argument becomes the index of the loop. */
  static Term counting(Term call, Domain domain, int first) {
    List<Term> keys = new ArrayList<>(call.operands);
    keys.removeIf(t -> t.kind != Term.Kind.LITERAL || t.value.kind != 'I' && t.value.kind != 'L');
    if (keys.isEmpty()) return call;
    Term key = keys.get(domain.below(2) == 0 ? 0 : domain.below(keys.size()));
    return call.with(Term.replaced(call.operands, t -> t == key, new Term(Term.Kind.INDEX, "-", new Value(key.value.kind, first, ""), List.of())));
  }

  /** Returns null if the elements of this kind cannot be counted. */
  Term range(Class<?> container, char kind) {
    boolean isOfPrimitives = container.isArray() && container.getComponentType().isPrimitive();
    if (!isOfPrimitives && kind != 'I' && kind != 'L' || growth >= MOST_GROWTH || domain.below(2) == 0) return null;
    return new Term(Term.Kind.RANGE, container.descriptorString(), kind == 'L' ? Value.of("") : Value.of('I', 0), List.of()).repeated(size(MOST_GROWTH));
  }

  /** Correct code may need more than a call's fuel, or the whole stack, for the structure that these calls build. */
  static boolean areLarge(List<Term> walk) {
    int size = 0;
    for (Term t : Term.partsOf(walk)) size += t.times - 1;
    return size > LARGE;
  }

  /** Returns the loop up to the iteration that has thrown, and then that iteration as single calls, whose ends a walk can show. */
  static List<Term> upTo(Term loop, int iteration, int number) {
    List<Term> all = new ArrayList<>(List.of(loop.repeated(iteration)));
    for (Term call : loop.body()) {
      List<Term> operands = new ArrayList<>(call.operands);
      operands.replaceAll(t -> t.kind == Term.Kind.INDEX ? Term.literal(t.at(iteration)) : t);
      if (call.kind == Term.Kind.CHAIN) operands.set(0, call.result());
      all.add(call.with(operands).repeated(1).as(Term.Kind.CALL, Value.of('I', number + all.size())));
    }
    return all;
  }
}
