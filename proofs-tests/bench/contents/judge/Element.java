// SPDX-License-Identifier: Apache-2.0
/** The object that a generic subject stores. Elements of one rank are equal, and only the serial number tells them apart. */
record Element(long rank, int serial) implements Comparable<Element> {
  /** An element in a collection of the judge, where it equals only itself. */
  private record Identity(long rank, int serial) {}

  /** Returns the form in which the judge holds a value: a Long for a number, and an identity for an element. */
  static Object exact(Object value) {
    if (value instanceof Element e) return new Identity(e.rank, e.serial);
    return value instanceof Number n ? (Object) n.longValue() : value;
  }

  /** Returns a Long for a number and for an element in either form. Other values stay as they are. */
  static Object rankOf(Object value) {
    Object exact = exact(value);
    return exact instanceof Identity e ? (Object) e.rank : exact;
  }

  @Override
  public int compareTo(Element other) {
    return Long.compare(rank, other.rank);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Element e && rank == e.rank;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(rank);
  }
}
