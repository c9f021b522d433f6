// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a walk on two versions within the options of equiv (WalkRestrictions in jvm/fuzzer.hpp). Those options speak of one call
 * from one state. So a walk goes on only while its next call starts in a state that they admit.
 */
final class Restrictions {
  private static final int WORK_OF_ALIGNING = 20, MOST_OBJECTS = 2000;

  final Set<String> ignored = new TreeSet<>(), assumed = new TreeSet<>(), statics = new TreeSet<>();
  boolean comparesOnlyResults;
  private final Map<String, Map<String, String>> unknown = new HashMap<>();  // as Changes takes them, by class

  void addUnknown(String method) {
    unknown.computeIfAbsent(ownerOf(method).replace('/', '.'), unused -> new HashMap<>()).put(nameOf(method), method);
  }

  byte[] withoutUnknown(String className, byte[] code) {
    return unknown.containsKey(className) ? Changes.answering(code, unknown.get(className)) : code;
  }

  private static String ownerOf(String member) {
    return member.substring(0, member.indexOf('.'));
  }

  private static String nameOf(String member) {
    return member.substring(member.indexOf('.') + 1);
  }

  /** Returns whether the version's invariants are true of the operands of a call. One that throws or does not end is false. */
  static boolean holdOf(Version version, Object[] operands) {
    boolean[] holds = {true};
    for (String invariant : version.assumed) {
      Method m = version.invariant(invariant);
      if (m == null || !holds[0]) continue;
      holds[0] = false;
      Probes.runAside(() -> holds[0] = holdsOf(m, operands, new ArrayList<>()));
    }
    return holds[0];
  }

  /** Tries each choice of distinct operands that fit the receiver or the parameters. */
  private static boolean holdsOf(Method invariant, Object[] operands, List<Integer> chosen) {
    boolean isStatic = Modifier.isStatic(invariant.getModifiers());
    Class<?>[] types = isStatic ? invariant.getParameterTypes() : new Class<?>[] {invariant.getDeclaringClass()};
    if (chosen.size() == types.length) {
      Object[] given = chosen.stream().map(n -> operands[n]).toArray();
      try {
        return Boolean.TRUE.equals(isStatic ? invariant.invoke(null, given) : invariant.invoke(given[0]));
      } catch (ReflectiveOperationException fails) {
        return false;
      }
    }
    Class<?> type = java.lang.invoke.MethodType.methodType(types[chosen.size()]).wrap().returnType();
    for (int n = 0; n < operands.length; n++) {
      boolean fits = operands[n] == null ? isStatic && type == types[chosen.size()] : type.isInstance(operands[n]);
      if (!fits || chosen.contains(n)) continue;
      List<Integer> more = new ArrayList<>(chosen);
      more.add(n);
      if (!holdsOf(invariant, operands, more)) return false;
    }
    return true;
  }

  /** Gives the new version the old one's values of the ignored fields. Returns whether a later difference would count. */
  boolean align(Run old, Run now) {
    if (ignored.isEmpty() && !comparesOnlyResults) return true;
    Version.work += WORK_OF_ALIGNING;
    boolean[] isAligned = {false};
    Probes.runAside(() -> {
      try {
        isAligned[0] = (ignored.isEmpty() || copyIgnored(old, now)) && (!comparesOnlyResults || areAlike(stateOf(old), stateOf(now)));
      } catch (ReflectiveOperationException unreadable) {
        isAligned[0] = false;
      }
    });
    return isAligned[0];
  }

  private static boolean areAlike(List<Object> a, List<Object> b) {
    long hash = Fingerprint.ofAll(a);
    return hash != 0 && hash == Fingerprint.ofAll(b);
  }

  /** Returns null if the version has no such field. */
  private static Field fieldOf(Run run, String name) {
    try {
      Field field = run.version.type("L" + ownerOf(name) + ";").getDeclaredField(nameOf(name));
      return field.trySetAccessible() ? field : null;
    } catch (NoSuchFieldException | TypeNotPresentException missing) {
      return null;
    }
  }

  private List<Object> stateOf(Run run) throws ReflectiveOperationException {
    List<Object> all = new ArrayList<>(run.objects);
    for (String name : statics) {
      Field field = fieldOf(run, name);
      all.add(field == null ? null : field.get(null));
    }
    return all;
  }

  /** Pairs the objects of both versions by their access paths. */
  private boolean copyIgnored(Run old, Run now) throws ReflectiveOperationException {
    Deque<Object[]> pairs = new ArrayDeque<>();
    old.results.forEach((call, result) -> pairs.add(new Object[] {result, now.results.get(call)}));
    for (Set<String> names : List.of(ignored, statics))
      for (String name : names) {
        Field from = fieldOf(old, name), to = fieldOf(now, name);
        if (from != null && to != null && Modifier.isStatic(from.getModifiers() & to.getModifiers()) && !follow(from, to, null, null, pairs)) return false;
      }
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    while (!pairs.isEmpty() && seen.size() < MOST_OBJECTS) {
      Object a = pairs.peek()[0], b = pairs.poll()[1];
      if (Contents.isPlain(a) || Contents.isPlain(b) || !seen.add(a)) continue;
      Contents mine = Contents.of(a), theirs = Contents.of(b);
      for (int n = 0; mine != null && theirs != null && n < Math.min(mine.elements().size(), theirs.elements().size()); n++)
        pairs.add(new Object[] {mine.elements().get(n), theirs.elements().get(n)});
      if (!Members.isOfProgram(a.getClass()) || !Members.isOfProgram(b.getClass())) continue;
      for (Field from : Fingerprint.FIELDS.get(a.getClass()))
        for (Field to : Fingerprint.FIELDS.get(b.getClass()))
          if (from.getName().equals(to.getName()) && !follow(from, to, a, b, pairs)) return false;
    }
    return pairs.isEmpty();
  }

  /** Copies an ignored field, and pairs the values of any other. Returns false if it cannot copy the value. */
  private boolean follow(Field from, Field to, Object a, Object b, Deque<Object[]> pairs) throws IllegalAccessException {
    Object value = from.get(a), other = to.get(b);
    if (!ignored.contains(Members.nameOf(from.getDeclaringClass(), from))) return pairs.add(new Object[] {value, other});
    if (areAlike(Arrays.asList(value), Arrays.asList(other))) return true;
    if (value != null && !State.isValue(value)) return copyElements(value, other);
    to.set(b, value);
    return true;
  }

  /** The versions cannot share an object that may change, nor one of the program. */
  @SuppressWarnings("unchecked")
  private static boolean copyElements(Object from, Object to) {
    Collection<?> all = from instanceof Map<?, ?> map ? List.of(map.keySet(), map.values()) : from instanceof Collection<?> c ? List.of(c) : List.of();
    for (Object part : all)
      for (Object element : (Collection<?>) part)
        if (element != null && !State.isValue(element)) return false;
    if (to == null || to.getClass() != from.getClass()) return false;
    if (to instanceof Map<?, ?> map) {
      map.clear();
      ((Map<Object, Object>) to).putAll((Map<?, ?>) from);
    } else if (to instanceof Collection<?> collection) {
      collection.clear();
      ((Collection<Object>) to).addAll((Collection<?>) from);
    } else if (to.getClass().isArray() && to.getClass().getComponentType().isPrimitive() && Array.getLength(to) == Array.getLength(from)) {
      System.arraycopy(from, 0, to, 0, Array.getLength(to));
    } else {
      return false;
    }
    return true;
  }
}
