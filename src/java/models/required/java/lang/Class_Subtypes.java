// SPDX-License-Identifier: Apache-2.0
package java.lang;

class Class_Subtypes {
  public boolean isAssignableFrom(Class<?> from) {
    Class<?> to = (Class<?>) (Object) this;
    while (from.isArray() && to.isArray()) {
      from = from.getComponentType();
      to = to.getComponentType();
    }
    if (from.isPrimitive() || to.isPrimitive()) return from == to;
    String all = from.isArray() ? " java.lang.Object java.lang.Cloneable java.io.Serializable " : supertypes(from);
    return all.contains(" ".concat(to.getName()).concat(" "));
  }

  /** Returns their names and the type's own, with a space around each. */
  private static native String supertypes(Class<?> type);
}
