// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Executable;
import java.util.List;

/**
 * One statement of a call sequence. It names classes and members, so it can run again in another class loader.
 *
 * @param type the static type of the result
 * @param java the expression, with %0, %1, ... for the inputs
 * @param inputs the earlier steps whose results it uses
 * @param callee the method or constructor that it calls, or null
 */
record Step(Ty type, String java, List<Step> inputs, Executable callee, Action action) {
  interface Action {
    Object apply(Run run, Object[] inputs) throws ReflectiveOperationException;
  }

  static Step literal(Ty type, String java, Object value) {
    return new Step(type, java, List.of(), null, (run, inputs) -> value);
  }

  /** Tells whether the step is printed where its value is used, and needs no variable. */
  boolean isInline() {
    return inputs.isEmpty() && callee == null && !java.contains("(") && (type.raw().isPrimitive() || type.equals(Ty.NULL));
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }
}
