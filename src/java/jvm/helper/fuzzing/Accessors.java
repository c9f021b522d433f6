import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fields and getters by which a test reads the objects of one class. drivers/accessors.hpp has their format. */
record Accessors(String type, boolean hasIdentity, List<String> members) {
  /** A value, and the type that its member declares. */
  record Read(Class<?> declared, Object value) {}

  /** Returns them by the binary names of their classes. */
  static Map<String, Accessors> parse(String table) {
    Map<String, Accessors> all = new HashMap<>();
    for (String line : table.split("\n")) {
      List<String> words = List.of(line.split(" "));
      if (words.size() >= 3) all.put(words.get(0), new Accessors(words.get(1), words.get(2).equals("mutable"), words.subList(3, words.size())));
    }
    return all;
  }

  /** Returns null if the getter throws, or if this version of the class has no such member or keeps it private. */
  static Read read(Object holder, Class<?> view, String member) {
    try {
      for (Class<?> c = view; c != null; c = c.getSuperclass()) {
        Read found = member.endsWith("()") ? called(holder, c, member.substring(0, member.length() - 2)) : loaded(holder, c, member);
        if (found != null) return found;
      }
      return null;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return null;
    }
  }

  private static Read called(Object holder, Class<?> c, String name) throws ReflectiveOperationException {
    for (Method m : c.getDeclaredMethods())
      if (m.getName().equals(name) && m.getParameterCount() == 0 && !m.isBridge() && !Modifier.isPrivate(m.getModifiers())) {
        m.setAccessible(true);
        return new Read(m.getReturnType(), m.invoke(holder));
      }
    return null;
  }

  private static Read loaded(Object holder, Class<?> c, String name) throws ReflectiveOperationException {
    for (Field f : c.getDeclaredFields())
      if (f.getName().equals(name) && !Modifier.isPrivate(f.getModifiers())) {
        f.setAccessible(true);
        return new Read(f.getType(), f.get(holder));
      }
    return null;
  }
}
