// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Makes random calls on three objects of a class and on all that those return, and writes into the arrays that it gets. Prints the
 * name of each class of which some live object becomes invalid.
 */
public final class RandomCalls {
  private static final int RUNS = 60;
  private static final int CALLS = 40;

  private final Class<?> subject;
  private final Random random;
  private final List<Object> live = new ArrayList<>();

  private RandomCalls(Class<?> subject, long seed) {
    this.subject = subject;
    this.random = new Random(seed);
  }

  public static void main(String[] names) throws ReflectiveOperationException {
    for (String name : names) {
      boolean isBroken = false;
      for (int run = 0; run < RUNS && !isBroken; run++) {
        isBroken = new RandomCalls(Class.forName(name), run).breaksAnObject();
      }
      if (isBroken) {
        System.out.println(name);
      }
    }
  }

  private boolean breaksAnObject() throws ReflectiveOperationException {
    var constructor = subject.getConstructors()[0];
    for (int i = 0; i < 3; i++) {
      keep(constructor.newInstance(arguments(constructor)));
    }
    Method valid = subject.getDeclaredMethod("valid");
    valid.setAccessible(true);
    for (int i = 0; i < CALLS; i++) {
      use(live.get(random.nextInt(live.size())));
      for (Object object : live) {
        if (subject.isInstance(object) && !(Boolean) valid.invoke(object)) {
          return true;
        }
      }
    }
    return false;
  }

  private void use(Object object) throws ReflectiveOperationException {
    if (object instanceof int[] numbers) {
      numbers[random.nextInt(numbers.length)] = random.nextInt(5);
      return;
    }
    List<Method> methods =
        Arrays.stream(object.getClass().getDeclaredMethods())
            .filter(m -> Modifier.isPublic(m.getModifiers()))
            .sorted(Comparator.comparing(Method::toString))
            .toList();
    if (methods.isEmpty()) {
      return;
    }
    Method method = methods.get(random.nextInt(methods.size()));
    method.setAccessible(true);
    try {
      keep(method.invoke(object, arguments(method)));
    } catch (InvocationTargetException thrown) {
      // Only the states are judged, and one that an exception leaves counts too.
    }
  }

  private void keep(Object result) {
    if (result instanceof Object[] all) {
      Arrays.stream(all).forEach(this::keep);
    } else if (result != null && !(result instanceof Number) && !live.contains(result)) {
      live.add(result);
    }
  }

  private Object[] arguments(Executable code) {
    return Arrays.stream(code.getParameterTypes()).map(this::valueOf).toArray();
  }

  private Object valueOf(Class<?> type) {
    if (type == int.class) {
      return random.nextInt(5);
    }
    List<Object> fitting = live.stream().filter(type::isInstance).toList();
    if (!fitting.isEmpty()) {
      return fitting.get(random.nextInt(fitting.size()));
    }
    if (!type.isArray()) {
      return null;
    }
    Object array = Array.newInstance(type.componentType(), 2);
    Array.set(array, 0, valueOf(type.componentType()));
    Array.set(array, 1, valueOf(type.componentType()));
    keep(array);
    return array;
  }
}
