// SPDX-License-Identifier: Apache-2.0
import java.util.Map;

/** A call before it runs: the receiver, its contents in a collection of the JDK, and the arguments by name. */
record Call<C>(Object receiver, C contents, Map<String, Object> arguments) {
  Object value(String name) {
    if (!arguments.containsKey(name)) throw new Phrases.Unreadable(name);
    return Element.exact(arguments.get(name));
  }

  Long rank(String name) {
    return (Long) Element.rankOf(value(name));
  }
}
