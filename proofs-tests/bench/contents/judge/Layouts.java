// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Reads the elements of a list or an array from the fields that a statement names. */
final class Layouts {
  interface Layout extends Function<Object, List<Object>> {}

  private Layouts() {}

  static Layout read(String words) {
    return new Phrases<Layout>()
        .add("the field (\\w+) along (\\w+) from (\\w+)", m -> holder -> along(Fields.get(holder, m.group(3)), m.group(2), m.group(1)))
        .add("(\\w+)\\[(\\w+)] to \\1\\[(.*)]", m -> {
          ToIntFunction<Object> first = number(m.group(2)), last = number(m.group(3));
          return cells(m.group(1), first, holder -> last.applyAsInt(holder) - first.applyAsInt(holder) + 1);
        })
        .add("(\\w+) cells of the ring (\\w+) from (\\w+)", m -> cells(m.group(2), number(m.group(3)), number(m.group(1))))
        .read(words);
  }

  /** Reads an expression over the fields of the container. */
  static ToIntFunction<Object> number(String words) {
    return new Phrases<ToIntFunction<Object>>()
        .add("\\d+", m -> holder -> Integer.parseInt(words))
        .add("\\w+", m -> holder -> (Integer) Fields.get(holder, words))
        .add("(\\w+)\\.length", m -> holder -> Array.getLength(Fields.get(holder, m.group(1))))
        .add("(.*) - (\\w+)", m -> {
          ToIntFunction<Object> a = number(m.group(1)), b = number(m.group(2));
          return holder -> a.applyAsInt(holder) - b.applyAsInt(holder);
        })
        .read(words);
  }

  private static List<Object> along(Object first, String link, String field) {
    List<Object> elements = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Object node = first; node != null && seen.add(node); node = Fields.get(node, link))
      elements.add(Element.exact(Fields.get(node, field)));
    return elements;
  }

  private static Layout cells(String field, ToIntFunction<Object> start, ToIntFunction<Object> count) {
    return holder -> {
      List<Object> elements = new ArrayList<>();
      Object array = Fields.get(holder, field);
      int first = start.applyAsInt(holder), length = count.applyAsInt(holder);
      for (int i = 0; i < length; i++) elements.add(Element.exact(Array.get(array, (first + i) % Array.getLength(array))));
      return elements;
    };
  }
}
