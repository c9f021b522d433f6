// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Stands in for a result of Set.of or Map.of, or for a view of one, and notes when a run depends on the order that its JVM drew. */
final class DrawnOrders implements InvocationHandler {
  private static final List<String> LOOKUPS = List.of("size", "isEmpty", "contains", "containsAll", "containsKey", "containsValue", "get",
      "getOrDefault", "hashCode", "equals");
  private static final List<String> VIEWS = List.of("keySet", "values", "entrySet");
  /** A class initializer keeps what it has seen for all later runs. */
  private static final Set<String> OF_REQUEST = new ConcurrentSkipListSet<>(), OF_INITIALIZERS = new ConcurrentSkipListSet<>();

  private final Object real;
  private final int size;

  private DrawnOrders(Object real, int size) {
    this.real = real;
    this.size = size;
  }

  static void reset() {
    OF_INITIALIZERS.clear();
  }

  static void beginRequest() {
    OF_REQUEST.clear();
    OF_REQUEST.addAll(OF_INITIALIZERS);
  }

  /** Returns the goals of jvm/fuzzer.hpp that say what the request has iterated over. */
  static Set<String> goals() {
    return OF_REQUEST;
  }

  /** Returns any other object as it is. A set of two elements has two orders, and each test runs in both. */
  static Object watched(Object result) {
    String name = result == null ? "" : result.getClass().getName();
    if (!name.equals("java.util.ImmutableCollections$SetN") && !name.equals("java.util.ImmutableCollections$MapN")) return result;
    int size = result instanceof Map<?, ?> map ? map.size() : ((Set<?>) result).size();
    return size < 2 ? result : standIn(result, size);
  }

  private static Object standIn(Object real, int size) {
    Class<?> type = real instanceof Map ? Map.class : real instanceof Set ? Set.class : Collection.class;
    return Proxy.newProxyInstance(null, new Class<?>[] {type}, new DrawnOrders(real, size));
  }

  private void noteIteration() {
    if (OF_REQUEST.contains("iterates " + size)) return;
    boolean initializes = Arrays.stream(new Throwable().getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("<clinit>"));
    String goal = (initializes ? "initially iterates " : "iterates ") + size;
    OF_REQUEST.add(goal);
    if (initializes) OF_INITIALIZERS.add(goal);
  }

  @Override
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    boolean isView = VIEWS.contains(method.getName());
    if (!isView && !LOOKUPS.contains(method.getName())) noteIteration();
    try {
      Object result = method.invoke(real, arguments);
      return isView ? standIn(result, size) : result;
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }
}
