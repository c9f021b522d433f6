// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The states of a subject and the arguments for them. The subject as it is builds each state, so no mutant has a part in it. */
final class Inputs {
  /** Most of its keys are between 0 and `steps`, and it has no more entries than that. */
  record State(Object container, int steps) {}

  private static final String INSERTION = "put|add.*|insert|push|offer", REMOVAL = "remove.*|pop|poll|dequeue";
  private static final int SMALL = 12, WALKS_OF_SMALL = 12, TRIES = 40, NULL_ONE_IN = 12, EXTREME_ONE_IN = 3;
  private static final int[] LARGE = {14, 16, 18, 20, 25, 30, 40, 50, 70, 80, 90, 100, 110, 120, 130};
  private static final int[] EXTREME = {Integer.MIN_VALUE, Integer.MIN_VALUE + 1, -70000, -1, 65536, Integer.MAX_VALUE - 1, Integer.MAX_VALUE};

  private static int serial;
  private final Random random;

  Inputs(long seed) {
    random = new Random(seed);
  }

  List<State> statesOf(Class<?> subject) throws ReflectiveOperationException {
    List<Method> insertions = methodsOf(subject, INSERTION), removals = methodsOf(subject, REMOVAL);
    List<State> all = new ArrayList<>();
    IntStream small = IntStream.range(0, SMALL * WALKS_OF_SMALL).map(n -> n / WALKS_OF_SMALL);
    for (int steps : IntStream.concat(small, Arrays.stream(LARGE)).toArray()) {
      // By turns, a ring is full, wraps around with free cells, or does neither.
      int capacity = 1 + steps * (1 + all.size() % 3) / 3;
      Object container = Fields.constructed(subject.getConstructors()[0], capacity);
      for (int i = 0; i < steps; i++) {
        List<Method> choices = removals.isEmpty() || random.nextInt(4) > 0 ? insertions : removals;
        step(container, choices.get(random.nextInt(choices.size())), steps);
      }
      all.add(new State(container, steps));
    }
    return all;
  }

  /** Each parameter in turn gets all numbers near those of the state, the extreme ones and null. The others are random. */
  List<Object[]> argumentsOf(Method method, State state) {
    Class<?>[] types = method.getParameterTypes();
    List<Object[]> all = new ArrayList<>();
    if (types.length == 0) all.add(new Object[0]);
    for (int i = 0; i < types.length; i++) {
      Class<?> type = types[i];
      IntStream numbers = IntStream.concat(IntStream.rangeClosed(0, state.steps + 1), Arrays.stream(EXTREME));
      List<Object> values = new ArrayList<>(numbers.mapToObj(n -> valueOf(type, n)).toList());
      if (!type.isPrimitive()) values.add(null);
      for (Object value : values) {
        Object[] arguments = randomArguments(method, state.steps);
        arguments[i] = value;
        all.add(arguments);
      }
    }
    return all;
  }

  private static List<Method> methodsOf(Class<?> subject, String names) {
    return Stream.of(subject.getMethods()).filter(m -> m.getName().matches(names)).sorted(Comparator.comparing(Method::getName)).toList();
  }

  /** A refused call is tried again with other arguments. */
  private void step(Object container, Method method, int steps) throws IllegalAccessException {
    for (int n = 0; n < TRIES; n++) {
      Fuel.fill(Integer.MAX_VALUE);
      try {
        method.invoke(container, randomArguments(method, steps));
        return;
      } catch (InvocationTargetException refusal) {
        if (method.getParameterCount() == 0) return;
      }
    }
  }

  private Object[] randomArguments(Method method, int steps) {
    return Stream.of(method.getParameterTypes()).map(type -> {
      if (!type.isPrimitive() && random.nextInt(NULL_ONE_IN) == 0) return null;
      return valueOf(type, random.nextInt(EXTREME_ONE_IN) == 0 ? EXTREME[random.nextInt(EXTREME.length)] : random.nextInt(steps + 1));
    }).toArray();
  }

  private static Object valueOf(Class<?> type, int number) {
    return type == int.class ? (Object) number : new Element(number, serial++);
  }
}
