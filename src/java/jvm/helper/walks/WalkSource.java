// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes a walk as Java for the package of its class, with raw types or with type arguments. A literal is left as "@n@". */
final class WalkSource {
  private static final String RESERVED = " abstract assert boolean break byte case catch char class const continue default do double else enum extends "
      + "false final finally float for goto i if implements import instanceof int interface java long native new null package private protected "
      + "public return short static strictfp super switch synchronized this throw throws transient true try void volatile while ";

  final List<Value> literals = new ArrayList<>();
  private final String home;
  private final boolean isTyped, isCaptured;
  private int lambdas;  // around the expression that is being written
  private final Map<Integer, String> variables = new HashMap<>();
  private final Map<Integer, Class<?>> types = new HashMap<>();

  /** A test makes a call that throws inside a lambda, which can capture no variable that changes. */
  WalkSource(List<Term> walk, String home, boolean isTyped, boolean throwsAny) {
    this.home = home;
    this.isTyped = isTyped;
    isCaptured = throwsAny;
    Set<Integer> used = new HashSet<>();
    for (Term t : Term.partsOf(walk))
      if (t.kind == Term.Kind.RESULT) used.add(t.number());
    for (Term call : walk) {
      if (!used.contains(call.number()) && call.kind != Term.Kind.CHAIN && call.value.text.isEmpty()) continue;
      Class<?> type = call.callable.result.raw;
      String word = type.isArray() ? "array" : type.getSimpleName().replaceAll(".*([A-Z][a-z])", "$1").toLowerCase(java.util.Locale.ROOT);
      String name = !RESERVED.contains(" " + word + " ") && !home.startsWith(word) ? word : word + 1;
      for (int n = 2; variables.containsValue(name); n++) name = word + n;
      variables.put(call.number(), name);
      types.put(call.number(), type);
    }
  }

  /** Returns an empty string if no later call uses the result. */
  String variable(Term call) {
    return variables.getOrDefault(call.number(), "");
  }

  String statement(Term call) {
    if (call.kind == Term.Kind.CHAIN) return chain(call);
    if (call.isLoop()) return head(call) + expression(call, null);
    return variable(call).isEmpty() ? expression(call, null) : name(call.callable.result) + " " + variable(call) + " = " + cast(call) + expression(call, null);
  }

  /** Returns a call as a test asserts it. Only the use of a result makes javac cast it. */
  String asserted(Term call) {
    if (call.isLoop()) return statement(call);
    return call.value.text.isEmpty() ? expression(call, null) : "java.util.Objects.hashCode((" + name(call.callable.result.raw) + ") " + expression(call, null) + ")";
  }

  private String cast(Term call) {
    Class<?> type = call.callable.result.raw;
    return isTyped || erasedResult(call) == type || call.name.equals(Members.HOLDER) ? "" : "(" + name(type) + ") ";
  }

  private static String head(Term loop) {
    return "for (int i = 0; i < " + loop.times + "; i++) ";
  }

  private String chain(Term call) {
    String type = name(call.callable.result), latest = variable(call) + (isCaptured ? "SoFar" : "");
    return type + " " + latest + " = " + expression(call.operands.get(0), null) + "; " + head(call) + latest + " = " + cast(call) + call(call, latest)
        + (isCaptured ? "; " + type + " " + variable(call) + " = " + latest : "");
  }

  static Class<?> erasedResult(Term call) {
    Member m = call.callable.member;
    return m instanceof Method method ? method.getReturnType() : m instanceof Field f ? f.getType() : call.callable.owner.raw;
  }

  private String name(Class<?> c) {
    String in = c.getPackageName(), name = c.getCanonicalName();
    return !in.isEmpty() && (in.equals(home) || in.equals("java.lang") || in.equals("heapsumlaws")) && name.startsWith(in) ? name.substring(in.length() + 1) : name;
  }

  private String name(Typed type) {
    List<String> arguments = new ArrayList<>();
    for (Typed argument : type.arguments) arguments.add(name(argument));
    return name(type.raw) + (isTyped && !arguments.isEmpty() ? "<" + String.join(", ", arguments) + ">" : "");
  }

  /** The type is that of the parameter or the element; a call needs none. */
  String expression(Term term, Typed type) {
    return switch (term.kind) {
      case LITERAL -> {
        literals.add(term.value);
        yield "@" + (literals.size() - 1) + "@";
      }
      case NULL -> "null";
      case RESULT -> variables.get(term.number());
      case INDEX -> (term.value.kind == 'L' ? "String.valueOf(%s)" : term.value.bits == 0 ? "%s" : "(%s)").formatted(term.value.bits == 0 ? "i" : "i + " + term.value.bits);
      case CALL, CHAIN -> call(term, term.callable.hasReceiver() ? expression(term.operands.get(0), null) : name(term.callable.owner.raw));
      case LOOP -> "{ " + expression(term.operands.get(0), null) + "; " + expression(term.operands.get(1), null) + "; }";
      case RANGE -> range(term, type.raw);
      case CONTAINER -> container(term, type);
      case CONSTANT, IDENTITY, EQUALS, COLLECTS, CALLS_BACK -> lambda(term, type.raw);
    };
  }

  private String call(Term term, String on) {
    Members.Callable c = term.callable;
    int first = c.hasReceiver() ? 1 : 0;
    if (term.name.equals(Members.HOLDER)) return expression(term.operands.get(0), c.result);
    if (c.member instanceof Field) return on + "." + c.member.getName();
    List<String> arguments = new ArrayList<>();
    for (int n = 0; n < c.parameters.size(); n++) arguments.add(argument(term.operands.get(first + n), c, n));
    String diamond = isTyped && !c.owner.arguments.isEmpty() ? "<>" : "";
    return (c.member instanceof Constructor ? "new " + on + diamond : on + "." + c.member.getName()) + "(" + String.join(", ", arguments) + ")";
  }

  /** A cast chooses among overloads. */
  private String argument(Term term, Members.Callable c, int n) {
    Typed type = c.parameters.get(n);
    Class<?> erased = ((Executable) c.member).getParameterTypes()[n];
    boolean isAmbiguous = false;
    for (Member other : Members.declaredBy(c.owner.raw))
      if (other instanceof Executable e && e.getName().equals(c.member.getName()) && e.getParameterCount() == c.parameters.size()
          && !e.isSynthetic() && !Modifier.isPrivate(e.getModifiers()))
        isAmbiguous |= e.getParameterTypes()[n] != erased && mayTake(e.getParameterTypes()[n], term);
    String text = expression(term, type);
    if (!isAmbiguous || erased.isPrimitive() || erased == String.class && term.kind == Term.Kind.LITERAL) return text;
    return "(" + name(type) + ") " + (term.kind == Term.Kind.LITERAL && term.value.bits < 0 ? "(" + text + ")" : text);
  }

  private boolean mayTake(Class<?> parameter, Term term) {
    if (term.kind == Term.Kind.LITERAL || term.kind == Term.Kind.INDEX) return parameter.isPrimitive() ? term.value.kind != 'L' : parameter.isInstance(term.value.boxed());
    if (term.kind == Term.Kind.RESULT) return parameter.isAssignableFrom(types.get(term.number()));
    if (term.kind == Term.Kind.CALL) return parameter.isAssignableFrom(erasedResult(term));
    return !parameter.isPrimitive();
  }

  private String container(Term term, Typed type) {
    boolean isMap = term.name.endsWith("/TreeMap;");
    List<String> elements = new ArrayList<>();
    for (Term element : term.operands)
      elements.add(expression(element, type.raw.isArray() ? new Typed(type.raw.getComponentType(), List.of()) : type.argument(isMap ? elements.size() % 2 : 0)));
    String all = String.join(", ", elements);
    if (type.raw.isArray()) return "new " + name(type.raw) + " {" + all + "}";
    String of = term.name.substring(1, term.name.length() - 1).replace('/', '.');
    return "new " + of + (isTyped ? "<>(" : "(") + (all.isEmpty() ? "" : (isMap ? "java.util.Map.of(" : "java.util.Arrays.asList(") + all + ")") + ")";
  }

  private String range(Term term, Class<?> type) {
    Class<?> element = type.getComponentType();
    String numbers = "java.util.stream.IntStream.range(0, " + term.times + ")";
    if (element == int.class) return numbers + ".toArray()";
    if (element != null && element.isPrimitive()) return "new " + element + "[" + term.times + "]";
    numbers += term.value.kind == 'L' ? ".mapToObj(String::valueOf)" : ".boxed()";
    if (element != null) return numbers + ".toArray(" + name(type) + "::new)";
    return "new " + term.name.substring(1, term.name.length() - 1).replace('/', '.') + (isTyped ? "<>(" : "(") + numbers + ".collect(java.util.stream.Collectors.toList()))";
  }

  private String lambda(Term term, Class<?> type) {
    List<String> names = new ArrayList<>();
    for (int n = Members.functionOf(type).getParameterCount(); names.size() < n; ) names.add("arg" + (char) ('A' + names.size()) + "_".repeat(lambdas));
    lambdas++;
    String operand = term.operands.isEmpty() ? "{}" : expression(term.operands.get(0), null);
    String second = term.operands.size() > 1 ? expression(term.operands.get(1), null) : null;
    lambdas--;
    String body = term.kind == Term.Kind.IDENTITY ? names.get(names.size() - 1)
        : term.kind == Term.Kind.COLLECTS ? operand + ".add(" + (second != null ? second : names.get(0)) + ")"
        : term.kind == Term.Kind.EQUALS ? "java.util.Objects.equals(" + names.get(0) + ", " + operand + ")"
        : second != null ? "{ " + operand + "; return " + second + "; }" : operand;
    return (names.size() == 1 ? names.get(0) : "(" + String.join(", ", names) + ")") + " -> " + body;
  }
}
