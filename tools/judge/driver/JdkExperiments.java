// SPDX-License-Identifier: Apache-2.0
package driver;

import driver.JdkCalls.Term;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Draws an experiment on the JDK: calls that build a state, a call that may change it, and calls that observe it. */
final class JdkExperiments {
  /**
   * What the observed value must depend on. Most random observations are the same in every state, and then no lost input shows.
   * A draw costs far less than a check, so experiments are drawn until one has the dependence.
   */
  private enum Dependence {
    ANY(2), CHANGE(4), STATE(4), CONSTANT_STATE(2), NULL_ARGUMENT(4), IDENTITY_OF_ARGUMENT(1), IDENTITY_OF_RESULT(1);

    final int weight;

    Dependence(int weight) {
      this.weight = weight;
    }
  }

  private static final String THROWS = "", IS_ANOTHER = " && (Object) result != ";
  private static final int ATTEMPTS_ON_CLASS = 60;

  private final JdkApi api;
  private final Random random;
  private final JdkCalls calls;
  private Object state;

  JdkExperiments(JdkApi api, long seed) {
    this.api = api;
    this.random = new Random(new Random(seed).nextLong());
    this.calls = new JdkCalls(api, random);
  }

  /**
   * Returns the state's type, its expression, a method reference that gives it or "", the changing call, the observing
   * expression, a condition on its `result` or "" if it throws, and the JDK methods. The calls name the state `state`.
   */
  List<String> next() {
    Dependence wanted = calls.pick(Stream.of(Dependence.values()).flatMap(one -> Collections.nCopies(one.weight, one).stream()).toList());
    while (true) {
      Class<?> of = someClass();
      for (int attempt = 0; attempt < ATTEMPTS_ON_CLASS; attempt++)
        try {
          return experimentOn(of, wanted);
        } catch (Exception unfit) {
          continue;  // The class has no fitting member, a call refuses its arguments, or the dependence is missing.
        }
    }
  }

  /** In half of the draws each package has the same chance, so that java.util does not crowd out the others. */
  private Class<?> someClass() {
    if (random.nextBoolean()) return calls.pick(api.classes);
    String in = calls.pick(JdkApi.PACKAGES);
    return calls.pick(api.classes.stream().filter(one -> one.getPackageName().equals(in)).toList());
  }

  private List<String> experimentOn(Class<?> of, Dependence wanted) throws Exception {
    calls.drawFavourite();
    Term built = wanted == Dependence.CONSTANT_STATE ? calls.pick(calls.known(of)) : calls.creation(of);
    Term held = new Term(built.type(), "state", () -> state);
    Term change = wanted == Dependence.CHANGE ? calls.callOn(held) : null;
    Term look = api.methods(held.type()).isEmpty() ? held : calls.callOn(held);
    while (wanted != Dependence.NULL_ARGUMENT && !api.methods(look.type()).isEmpty() && random.nextBoolean()) look = calls.callOn(look);
    if (look.type() == void.class) throw new IllegalStateException("nothing to observe");
    String condition = observed(built, change, look);
    boolean depends = switch (wanted) {
      case ANY -> true;
      case CHANGE -> !condition.equals(THROWS) && !condition.equals(observed(built, null, look));
      case STATE -> look != held && isRare(condition, built, look, of);
      case CONSTANT_STATE -> look.type() == boolean.class && isRare(condition, built, look, of);
      case NULL_ARGUMENT -> look.parts().stream().anyMatch(one -> one.java().equals("null"));
      case IDENTITY_OF_ARGUMENT -> comparesIdentities(built, look);
      case IDENTITY_OF_RESULT -> condition.contains(IS_ANOTHER);
    };
    if (!depends) throw new IllegalStateException("the value does not depend on " + wanted);
    return Stream.concat(
        Stream.of(JdkCalls.name(built.type()), built.java(), reference(built), change == null ? "" : change.java(), look.java(), condition),
        Stream.of(built, change, look).flatMap(Stream::ofNullable).flatMap(Term::members).map(Executable::toString)).toList();
  }

  /** Two other states of the same type give another value. */
  private boolean isRare(String condition, Term built, Term look, Class<?> of) throws Exception {
    for (int i = 0; i < 2; i++) {
      calls.drawFavourite();
      Term other = calls.creation(of);
      if (other.type() != built.type() || condition.equals(observed(other, null, look))) return false;
    }
    return true;
  }

  private boolean comparesIdentities(Term built, Term look) throws Exception {
    calls.evaluateFavouriteAs(() -> "same");
    String ofOne = observed(built, null, look);
    calls.evaluateFavouriteAs(() -> new String("same"));
    return !ofOne.equals(observed(built, null, look));
  }

  private String observed(Term built, Term change, Term look) throws Exception {
    state = built.value().call();
    if (change != null) change.value().call();
    try {
      return conditionOn(look.type(), look.value().call());
    } catch (InvocationTargetException thrown) {
      if (thrown.getCause() instanceof RuntimeException) return THROWS;
      throw thrown;
    }
  }

  private static String reference(Term built) {
    Executable member = built.member();
    if (member == null || !built.parts().isEmpty() || built.type().isPrimitive()) return "";
    return JdkCalls.name(member.getDeclaringClass()) + "::" + (member instanceof Method ? member.getName() : "new");
  }

  private String conditionOn(Class<?> type, Object result) throws Exception {
    if (result == null) return "result == null";
    if (result instanceof Boolean) return "result == " + (type.isPrimitive() ? result : "Boolean.valueOf(" + result + ")");
    if (type.isPrimitive()) return "(long) result == " + (result instanceof Character c ? (long) c : ((Number) result).longValue()) + "L";
    List<Term> constants = Stream.concat(calls.known(Object.class).stream(), calls.known(type).stream()).toList();
    for (Term constant : constants)
      if (constant.value().call() == result) return "(Object) result == " + constant.java();
    for (Term constant : constants)
      if (constant.value().call() == constant.value().call() && result.equals(constant.value().call()))
        return constant.java() + ".equals(result)" + IS_ANOTHER + constant.java();
    if (result instanceof String text && text.matches("[\\w ,.:=+-]{0,12}"))
      return "\"" + text + "\".equals(result)";
    return "result != null";
  }
}
