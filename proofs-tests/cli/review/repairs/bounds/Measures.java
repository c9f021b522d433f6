// SPDX-License-Identifier: Apache-2.0
// Further bounds that classes of the JDK have.
public class Measures {
  public static <T extends Number & Comparable<T>> int ratio(T a, T b) { return a == null || b == null || a.compareTo(b) < 0 ? 0 : 10 / b.intValue(); }
  public static <T extends Comparable<T> & CharSequence> int share(T text) { return text == null ? 0 : 10 / text.length(); }
  public static <T extends Object & Comparable<T>> boolean isFirst(T a, T b) { return a != null && a == b && a.compareTo(b) <= 0; }
}
