// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/** An expression of a walk. It names classes and members by strings, so any version of the program can evaluate it. */
final class Term {
  enum Kind {
    LITERAL, NULL,
    /** The result of the earlier call with this number. */
    RESULT,
    /** Its name is "p/C.m(I)V" or "p/C.f". A receiver is its first operand. */
    CALL,
    /** A repeated call whose receiver is its own previous result. It yields the last one. */
    CHAIN,
    /** Its operands are calls, which it repeats in turn. It has the name and the callable of the last. */
    LOOP,
    /** The number of the iteration. Its value says whether as an int or as a string, and has the number of the first one. */
    INDEX,
    /** Its name is the descriptor of an array, a collection or a map. */
    CONTAINER,
    /** An array or a collection of the first `times` such numbers. An array of other primitives has zeros. */
    RANGE,
    /** Lambdas, whose name is the descriptor of an interface. They return their operand, if they have one. */
    CONSTANT,
    /** These return their last argument, compare their first one with the operand, or add it to that list. */
    IDENTITY, EQUALS, COLLECTS,
    /** A lambda that makes the call in its first operand, and then returns the second, if there is one. */
    CALLS_BACK
  }

  final Kind kind;
  final String name;
  /** Of a literal. Of a call and of its result, the bits are the number of the call, and the text may be the descriptor of its cast. */
  final Value value;
  final List<Term> operands;
  /** Of a call, unless the walk was read from another JVM. */
  Members.Callable callable;
  /** A call that is made more than once is a loop, and has no result unless it is a chain. */
  int times = 1;

  Term(Kind kind, String name, Value value, List<Term> operands) {
    this.kind = kind;
    this.name = name;
    this.value = value;
    this.operands = operands;
  }

  static Term of(Kind kind, Class<?> type, List<Term> operands) {
    return new Term(kind, type.descriptorString(), Observation.NOTHING, operands);
  }

  static Term literal(Value value) {
    return new Term(Kind.LITERAL, "-", value, List.of());
  }

  static Term inTurn(Term first, Term second, int times) {
    Term loop = new Term(Kind.LOOP, second.name, second.value, List.of(first, second));
    loop.callable = second.callable;
    return loop.repeated(times);
  }

  static List<Term> replaced(List<Term> terms, Predicate<Term> isOld, Term by) {
    List<Term> all = new ArrayList<>();
    for (Term t : terms) all.add(isOld.test(t) ? by : t.operands.isEmpty() ? t : t.with(replaced(t.operands, isOld, by)));
    return all;
  }

  boolean isCall() {
    return kind == Kind.CALL || kind == Kind.CHAIN;
  }

  boolean isLoop() {
    return kind == Kind.LOOP || kind == Kind.CHAIN || kind == Kind.CALL && times > 1;
  }

  /** Returns the calls of a statement, each with the number of its repetitions. */
  List<Term> body() {
    return kind == Kind.LOOP ? List.of(operands.get(0).repeated(times), operands.get(1).repeated(times)) : List.of(this);
  }

  boolean has(Kind part) {
    for (Term operand : operands)
      if (operand.has(part)) return true;
    return kind == part;
  }

  /** Returns the same call as one of this kind, with this number and cast. */
  Term as(Kind other, Value number) {
    Term copy = new Term(other, name, number, operands);
    copy.callable = callable;
    copy.times = times;
    return copy;
  }

  /** Returns the literal that an index stands for in this iteration. */
  Value at(int index) {
    return value.kind == 'L' ? Value.of(String.valueOf(value.bits + index)) : Value.of('I', value.bits + index);
  }

  /** It is an array, a collection or a map of literals, at any depth. */
  boolean isContainerOfValues() {
    return kind == Kind.CONTAINER && operands.stream().allMatch(t -> t.kind == Kind.LITERAL || t.isContainerOfValues());
  }

  /** Returns a loop of this call, in which a persistent structure goes on as the result. */
  Term asLoop(int count) {
    return callable.isPersistent ? repeated(count).as(Kind.CHAIN, value) : repeated(count);
  }

  int number() {
    return (int) value.bits;
  }

  Term result() {
    return new Term(Kind.RESULT, "-", value, List.of());
  }

  Term with(List<Term> others) {
    Term copy = new Term(kind, name, value, others);
    copy.callable = callable;
    copy.times = times;
    return copy;
  }

  Term repeated(int count) {
    Term loop = with(operands);
    loop.times = count;
    return loop;
  }

  /** Adds this term and all inside it. */
  List<Term> addParts(List<Term> to) {
    to.add(this);
    for (Term operand : operands) operand.addParts(to);
    return to;
  }

  static List<Term> partsOf(List<Term> walk) {
    List<Term> all = new ArrayList<>();
    for (Term call : walk) call.addParts(all);
    return all;
  }

  /** Returns the walk as one word. */
  static String code(List<Term> walk) {
    StringBuilder all = new StringBuilder();
    for (Term t : partsOf(walk)) all.append(t.kind + " " + t.name + " " + t.value.kind + " " + t.value + " " + t.times + " " + t.operands.size() + " ");
    return all.toString().replace(' ', ',');
  }

  static List<Term> parse(String code) {
    List<Term> walk = new ArrayList<>();
    for (Iterator<String> words = List.of(code.split(",")).iterator(); words.hasNext(); ) walk.add(parse(words));
    return walk;
  }

  private static Term parse(Iterator<String> words) {
    Kind kind = Kind.valueOf(words.next());
    String name = words.next();
    char letter = words.next().charAt(0);
    Value value = Value.parse(words.next(), words.next());
    int times = Integer.parseInt(words.next());
    List<Term> operands = new ArrayList<>();
    for (int n = Integer.parseInt(words.next()); n > 0; n--) operands.add(parse(words));
    return new Term(kind, name, new Value(letter, value.bits, value.text), operands).repeated(times);
  }
}
