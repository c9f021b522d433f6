// SPDX-License-Identifier: Apache-2.0
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The classes of one version of the program, and the members that the names in terms stand for. */
final class Version {
  /** The work of all versions since the last request, in about as many microseconds. */
  static long work;
  private static final int WORK_OF_LOADING = 4000;

  /** Calls leave static state behind, so each run needs fresh classes. */
  boolean isStateful;
  /** The invariants that hold of the operands of each call. */
  final Set<String> assumed;
  private final List<URL> path;
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, Class<?>> types = new HashMap<>();
  private final Map<String, Method> invariants = new HashMap<>();
  private ClassLoader loader;

  Version(List<URL> path, ClassLoader loader, Set<String> assumed) {
    this.assumed = assumed;
    this.path = path;
    this.loader = loader;
  }

  Version fresh() {
    work += WORK_OF_LOADING;
    return new Version(path, new Fuzzer.Classes(path), assumed);
  }

  void reload() {
    loader = fresh().loader;
    members.clear();
    invariants.clear();
    types.clear();
  }

  Run begin() {
    if (isStateful) reload();
    WorkFolder.makeRoom();
    return new Run(this);
  }

  Class<?> type(String descriptor) {
    Class<?> known = types.get(descriptor);
    if (known == null) types.put(descriptor, known = MethodType.fromMethodDescriptorString("()" + descriptor, loader).returnType());
    return known;
  }

  /** Returns a method that a class declares, also a private one; null if it has none. */
  Method invariant(String name) {
    return invariants.computeIfAbsent(name, unused -> {
      for (Method m : type("L" + name.substring(0, name.indexOf('.')) + ";").getDeclaredMethods())
        if (Members.nameOf(m.getDeclaringClass(), m).equals(name) && m.trySetAccessible()) return m;
      return null;
    });
  }

  /** Returns null if this version has no such member that a caller can use. */
  Member member(String name) {
    Member known = members.get(name);
    if (known != null || members.containsKey(name)) return known;
    try {
      Class<?> owner = type("L" + name.substring(0, name.indexOf('.')) + ";");
      for (Member m : Members.declaredBy(owner))
        if (known == null && (m instanceof Constructor || name.contains("." + m.getName())) && Members.nameOf(owner, m).equals(name)) known = m;
    } catch (TypeNotPresentException | LinkageError missing) {
      known = null;
    }
    if (known != null && (Modifier.isPrivate(known.getModifiers()) || !((AccessibleObject) known).trySetAccessible())) known = null;
    members.put(name, known);
    return known;
  }
}
