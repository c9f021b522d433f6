// SPDX-License-Identifier: Apache-2.0
// A form that shares a base class with its field, but can never be a field.
abstract class Part { private Part parent; int width; Part parent() { return parent; } void parent(Part p) { parent = p; } int width() { return width; } }
public class Form extends Part {
  static final class Field extends Part {}
  private Field field;
  public boolean valid() { return field == null || (field.parent() == this && field.width() <= width); }
  public void widen(int to) { if (to > width) width = to; }
  public void shrinkField() { if (field != null && field.width > 0) field.width--; }
}
