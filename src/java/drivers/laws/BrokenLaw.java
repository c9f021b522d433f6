package heapsumlaws;

/** The message is built only when it is read, so the engine never formats a symbolic value. */
public final class BrokenLaw extends java.lang.Error implements java.util.function.Supplier<String> {
  private static final long serialVersionUID = 1;
  private final String format;
  private final transient Object[] values;
  private String subject = "", notes = "";
  /** The right result of the call, if a reference has made it too. */
  String expected;

  BrokenLaw(String format, Object... values) {
    this.format = format;
    this.values = values;
  }

  /** Names the method or the clause that is wrong, where one law has several. */
  BrokenLaw about(String part) {
    subject = part;
    return this;
  }

  /** Adds a line to the message. */
  void note(String line) {
    notes += "\n" + line;
  }

  /** Adds a last line for a method that may have the fault, the likeliest first. `meaning` continues "it". */
  BrokenLaw suspect(java.lang.reflect.Method method, String meaning) {
    note("? " + signatureOf(method) + " " + meaning);
    return this;
  }

  /** Returns such as "add(int,Object)". */
  static String signatureOf(java.lang.reflect.Method method) {
    java.util.StringJoiner all = new java.util.StringJoiner(",", method.getName() + "(", ")");
    for (Class<?> type : method.getParameterTypes()) all.add(type.getSimpleName());
    return all.toString();
  }

  /** Returns that name to a fuzzer, which cannot name this class. */
  @Override public String get() {
    return subject;
  }

  @Override public String getMessage() {
    Object[] texts = new Object[values.length];
    for (int i = 0; i < texts.length; i++) texts[i] = shown(values[i]);
    return String.format(format, texts) + notes;
  }

  private static String shown(Object value) {
    String text = textOf(value);
    return text.length() > 99 ? text.substring(0, 99) + "..." : text;
  }

  static String textOf(Object value) {
    try {
      String text = java.util.Arrays.deepToString(new Object[] {value});
      return text.substring(1, text.length() - 1);
    } catch (RuntimeException | StackOverflowError e) {
      return "an object";
    }
  }
}
