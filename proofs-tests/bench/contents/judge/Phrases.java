// SPDX-License-Identifier: Apache-2.0
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The phrases of one kind, each with its meaning. A pattern must match all of a phrase. */
final class Phrases<T> {
  /** A sentence has words that the judge does not know, or names something that the class does not have. */
  static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unreadable(String words) {
      super("cannot read '" + words + "'");
    }
  }

  private final Map<String, Function<Matcher, T>> meanings = new LinkedHashMap<>();

  Phrases<T> add(String pattern, Function<Matcher, T> meaning) {
    meanings.put(pattern, meaning);
    return this;
  }

  T read(String words) {
    for (var phrase : meanings.entrySet()) {
      Matcher m = Pattern.compile(phrase.getKey()).matcher(words);
      if (m.matches()) return phrase.getValue().apply(m);
    }
    throw new Unreadable(words);
  }

  /** Returns the value of a literal of Java. */
  static Object constant(String words) {
    return new Phrases<Object>()
        .add("null", m -> null)
        .add("true|false", m -> Boolean.valueOf(words))
        .add("-?\\d+", m -> Long.valueOf(words))
        .read(words);
  }
}
