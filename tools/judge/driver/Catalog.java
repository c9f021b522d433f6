// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The members that a caller in package p can use: all visible ones of the program, and a choice of the JDK's. */
final class Catalog {
  private static final Set<String> JDK_METHODS = Set.of(
      "Iterable.iterator()", "Collection.add(Object)", "Collection.clear()", "List.get(int)", "List.set(int,Object)",
      "List.remove(int)", "List.listIterator()", "List.subList(int,int)", "Queue.peek()", "Queue.poll()",
      "Iterator.hasNext()", "Iterator.next()", "Iterator.remove()", "ListIterator.set(Object)", "ListIterator.add(Object)",
      "Map.get(Object)", "Map.put(Object,Object)", "Map.clear()", "Map.values()", "Map.keySet()", "Map.entrySet()",
      "Entry.getValue()", "Entry.setValue(Object)", "Optional.get()", "Supplier.get()", "Runnable.run()",
      "Consumer.accept(Object)", "AtomicReference.get()", "AtomicReference.set(Object)", "AtomicInteger.set(int)",
      "ThreadLocal.get()", "ThreadLocal.set(Object)", "StringBuilder.setLength(int)", "BitSet.clear()",
      "Throwable.initCause(Throwable)", "IntBuffer.put(int)", "IntSupplier.getAsInt()", "IntBinaryOperator.applyAsInt(int,int)",
      "OutputStream.write(int)", "Writer.write(int)", "Writer.flush()", "OutputStreamWriter.getEncoding()", "ReentrantLock.isFair()",
      "Locale.getLanguage()", "Random.nextInt()");

  /** A method as it is seen on a receiver's static type. */
  record Operation(Executable member, List<Ty> parameters, Ty result) {}

  final List<Class<?>> classes = new ArrayList<>();
  /** Static methods, instance methods and constructors. */
  final List<Executable> members = new ArrayList<>();
  /** Enum constants and other static final objects. Arrays and JDK containers are left out: callers do not write them. */
  final List<Field> constants = new ArrayList<>();
  /** Public fields, but no static references. No generator lets a static field reach an object with a public field. */
  final List<Field> fields = new ArrayList<>();
  private final Map<Ty, List<Operation>> operations = new HashMap<>();

  Catalog(Program program) throws ClassNotFoundException {
    ClassLoader loader = program.load();
    for (String name : program.classes().keySet()) {
      Class<?> type = Class.forName(name, false, loader);
      if (!Ty.isVisible(type) || type.isSynthetic()) continue;
      classes.add(type);
      members.addAll(visible(type.getDeclaredMethods()));
      boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
      if (!isInner && !Modifier.isAbstract(type.getModifiers())) members.addAll(visible(type.getDeclaredConstructors()));
      for (Field field : type.getDeclaredFields()) {
        int flags = field.getModifiers();
        boolean isPlain = Program.owns(field.getType()) || field.getName().startsWith("NIL");
        if (Modifier.isStatic(flags) && Modifier.isFinal(flags) && Ty.isVisible(flags, type) && isPlain) constants.add(field);
        if (Modifier.isPublic(flags) && (!Modifier.isStatic(flags) || field.getType().isPrimitive())) fields.add(field);
      }
    }
  }

  private static List<Executable> visible(Executable[] all) {
    return Arrays.stream(all)
        .filter(one -> !one.isSynthetic() && Ty.isVisible(one.getModifiers(), one.getDeclaringClass()))
        .filter(one -> !(one.getDeclaringClass().isEnum() && one.getName().equals("valueOf")))
        .filter(one -> Program.owns(one.getDeclaringClass()) || JDK_METHODS.contains(
            one.getDeclaringClass().getSimpleName() + "." + signature(one)))
        .sorted(Comparator.comparing(Executable::toString)).toList();
  }

  private static String signature(Executable member) {
    return member.getName() + "("
        + String.join(",", Arrays.stream(member.getParameterTypes()).map(Class::getSimpleName).toList()) + ")";
  }

  static boolean needsReceiver(Executable member) {
    return member instanceof Method && !Modifier.isStatic(member.getModifiers());
  }

  /** Returns the member as seen on its class with type arguments. Only null fits a parameter of a wildcard type. */
  static Operation operation(Executable member, Ty owner) {
    List<Ty> parameters = Arrays.stream(member.getGenericParameterTypes())
        .map(one -> Ty.resolve(one, owner.bindings())).map(one -> one.isWildcard() ? Ty.NULL : one).toList();
    return new Operation(member, parameters,
        member instanceof Constructor<?> ? owner : Ty.resolve(((Method) member).getGenericReturnType(), owner.bindings()).bound());
  }

  /** Returns the instance methods of a static type. */
  List<Operation> operationsOf(Ty receiver) {
    return operations.computeIfAbsent(receiver, unused -> {
      List<Operation> all = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      for (Ty owner : receiver.supertypes()) {
        for (Executable member : visible(owner.raw().getDeclaredMethods())) {
          if (!needsReceiver(member)) continue;
          Operation one = operation(member, owner);
          if (seen.add(member.getName() + one.parameters())) all.add(one);
        }
      }
      return all;
    });
  }
}
