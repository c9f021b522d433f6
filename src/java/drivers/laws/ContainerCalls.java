package heapsumlaws;

/** The calls that may have changed a container, as the Java of its caller. */
public final class ContainerCalls {
  /** So many calls that count from 1 are shown as a loop. */
  private static final int LEAST_LOOP = 5;

  private final java.util.List<ContainerLaw.Made> calls = new java.util.ArrayList<>();

  void add(ContainerLaw.Made call) {
    calls.add(call);
  }

  /** Adds a line for each statement that leads to the wrong result of `last`. scan knows these lines by their beginning. */
  void show(BrokenLaw failure, ContainerLaw.Made last, java.util.Set<String> expected) {
    for (int at = 0; at < calls.size(); ) {
      ContainerLaw.Made call = calls.get(at);
      int count = loopFrom(at);
      String statement = statement(call, count >= LEAST_LOOP);
      if (count >= LEAST_LOOP) statement = "for (int i = 1; i <= " + count + "; i++) " + statement;
      if (call.outcome instanceof RuntimeException) statement = "try { " + statement + " } catch (RuntimeException refusal) {}";
      failure.note("> " + statement);
      at += count >= LEAST_LOOP ? count : 1;
    }
    failure.note("> " + statement(last, false) + (expected.isEmpty() ? "" : " // expected " + String.join(" or ", expected)));
  }

  private int loopFrom(int begin) {
    int count = 0;
    for (ContainerLaw.Made call : calls.subList(begin, calls.size())) {
      if (call.named != calls.get(begin).named || call.outcome instanceof RuntimeException) break;
      for (Object argument : call.arguments) if (!argument.equals(count + 1)) return count;
      count++;
    }
    return count;
  }

  private static String statement(ContainerLaw.Made call, boolean isInLoop) {
    java.util.StringJoiner text = new java.util.StringJoiner(", ", "container." + call.named.method.getName() + "(", ");");
    boolean isOverloaded = call.named.label.contains("(");
    for (int i = 0; i < call.arguments.length; i++) {
      Object value = call.arguments[i];
      String literal = isInLoop ? "i" : value instanceof String ? "\"" + value + "\"" : value + (value instanceof Long ? "L" : "");
      boolean needsBox = isOverloaded && value instanceof java.lang.Number && !call.named.method.getParameterTypes()[i].isPrimitive();
      text.add(needsBox ? value.getClass().getSimpleName() + ".valueOf(" + literal + ")" : literal);
    }
    return text.toString();
  }
}
