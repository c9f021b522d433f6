// SPDX-License-Identifier: Apache-2.0
import java.util.Objects;
import java.util.function.Predicate;

/** The ends of one call that a statement allows. All of them leave these contents. */
record Expected(Object contents, boolean mayReturn, Object result, Predicate<Throwable> mayThrow) {
  /** The result of a method that has none. */
  static final Object VOID = "void";

  static Expected returning(Object contents, Object result) {
    return new Expected(contents, true, result, thrown -> false);
  }

  /** An error, such as a full stack, is never the throw that a statement means. */
  static Expected throwing(Object contents) {
    return new Expected(contents, false, VOID, Exception.class::isInstance);
  }

  Expected orThrowing() {
    return new Expected(contents, true, result, Exception.class::isInstance);
  }

  /** An expected Long is a number or a key, so any element of that rank fits. */
  boolean allowsResult(Object actual) {
    return mayReturn && Objects.equals(result, result instanceof Long ? Element.rankOf(actual) : Element.exact(actual));
  }

  @Override
  public String toString() {
    return (mayReturn ? result : "a throw") + " and " + contents;
  }
}
