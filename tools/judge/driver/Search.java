// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses the steps of one random call sequence, and runs each as soon as it is chosen. */
final class Search {
  private static final int CALLS = 12;
  private static final int DEEPEST = 4;
  private static final List<Class<?>> CAST_TARGETS =
      List.of(List.class, Collection.class, Map.class, Map.Entry.class, Optional.class, Supplier.class, Runnable.class,
          StringBuilder.class, AtomicReference.class);

  private final Catalog catalog;
  private final Run run;
  private final Random random;
  /** Steps whose results are objects. */
  private final List<Step> pool = new ArrayList<>();

  Search(Catalog catalog, Run run, Random random) {
    this.catalog = catalog;
    this.run = run;
    this.random = random;
  }

  /** Most calls of a sequence go to one class, so that they meet the same state. */
  void explore() {
    if (catalog.members.isEmpty()) return;
    Class<?> focus = pick(catalog.members).getDeclaringClass();
    List<Executable> near = catalog.members.stream()
        .filter(one -> one.getDeclaringClass().isAssignableFrom(focus) || one.getDeclaringClass().getEnclosingClass() == focus
            && !focus.getName().equals("p.App")).toList();
    for (int i = 0; i < CALLS && !run.isOver(); i++) {
      int before = pool.size();
      call(pick(chance(0.85) ? near : catalog.members), 0);
      if (pool.size() > before && chance(0.6)) poke(chance(0.6) ? pool.get(pool.size() - 1) : pick(pool.subList(before, pool.size())));
      if (!pool.isEmpty() && chance(0.2)) poke(pick(pool));
      if (!catalog.fields.isEmpty() && chance(0.15)) access(pick(catalog.fields));
    }
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /** Runs the step, and returns it if it has a result. */
  private Step add(Step step) {
    if (!run.execute(step)) return null;
    if (!step.type().raw().isPrimitive() && run.valueOf(step) != null) pool.add(step);
    return step;
  }

  private static String list(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "%" + i).collect(Collectors.joining(", "));
  }

  private Step receiver(Class<?> owner, int depth) {
    Ty wanted = Ty.filled(owner, Ty.ANY);
    List<Step> known = pool.stream().filter(one -> one.type().isAssignableTo(wanted)).toList();
    Step found = known.isEmpty() || chance(0.08) ? ofProgram(wanted, depth + 1) : chance(0.5) ? known.get(known.size() - 1) : pick(known);
    return run.valueOf(found) == null ? null : found;
  }

  /** Returns the same object, or one that is built like it and so may be equal to it. */
  private Step repeat(Step input) {
    boolean isRebuilt = input.inputs().isEmpty() && chance(0.4);
    return isRebuilt ? add(new Step(input.type(), input.java(), input.inputs(), input.callee(), input.action())) : input;
  }

  private Step call(Executable member, int depth) {
    Class<?> owner = member.getDeclaringClass();
    if (!Catalog.needsReceiver(member)) return call(Catalog.operation(member, Ty.filled(owner, Ty.OBJECT)), null, depth);
    Step receiver = receiver(owner, depth);
    if (receiver == null) return null;
    List<Catalog.Operation> named = catalog.operationsOf(receiver.type()).stream()
        .filter(one -> one.member().getName().equals(member.getName())).toList();
    return named.isEmpty() ? null : call(pick(named), receiver, depth);
  }

  private Step call(Catalog.Operation operation, Step receiver, int depth) {
    Executable member = operation.member();
    List<Step> inputs = new ArrayList<>();
    if (receiver != null) inputs.add(receiver);
    boolean isJdk = !Program.owns(member.getDeclaringClass());
    for (Ty parameter : operation.parameters()) {
      List<Step> fitting = inputs.stream().filter(one -> pool.contains(one) && one.type().isAssignableTo(parameter)).toList();
      boolean isKey = isJdk && member.getDeclaringClass() == Map.class && inputs.size() == 1;
      if (isKey && Ty.of(String.class).isAssignableTo(parameter)) inputs.add(add(Step.literal(Ty.of(String.class), "\"a\"", "a")));
      else if (isJdk && parameter.raw() == int.class) inputs.add(add(Values.index(chance(0.75) ? 0 : 1)));
      else if (!isJdk && !fitting.isEmpty() && chance(0.3)) inputs.add(repeat(pick(fitting)));
      else inputs.add(obtain(parameter, depth + 1));
    }
    if (inputs.contains(null)) return null;
    String arguments = "(" + list(receiver == null ? 0 : 1, inputs.size()) + ")";
    String java = member instanceof Constructor<?> ? "new " + operation.result() + arguments
        : (receiver != null ? "%0" : Ty.of(member.getDeclaringClass())) + "." + member.getName() + arguments;
    return add(new Step(operation.result(), java, inputs, member, (in, values) -> in.invoke(member, values)));
  }

  /** Goes down into an object by reads, calls and casts, and writes on the way. */
  private void poke(Step start) {
    Step at = start;
    for (int i = 0; i < 6 && at != null && chance(0.9); i++) {
      Step next = pokeOnce(at);
      if (next != null && !next.type().raw().isPrimitive() && run.valueOf(next) != null && !Values.isAtom(run.valueOf(next))) at = next;
    }
  }

  /** Reads a public field, or assigns one of an object. */
  private void access(Field field) {
    Ty type = Ty.of(field.getType());
    if (Modifier.isStatic(field.getModifiers())) {
      readStatic(field, type);
      return;
    }
    Step owner = receiver(field.getDeclaringClass(), 0);
    if (owner == null) return;
    if (Modifier.isFinal(field.getModifiers())) {
      Step read = add(new Step(type, "%0." + field.getName(), List.of(owner), null, (in, values) -> in.load(field).get(values[0])));
      if (pool.contains(read)) poke(read);
      return;
    }
    Step value = obtain(type, 1);
    if (value == null) return;
    add(new Step(Ty.of(void.class), "%0." + field.getName() + " = %1", List.of(owner, value), null, (in, values) -> {
      in.load(field).set(values[0], values[1]);
      return null;
    }));
  }

  private Step readStatic(Field field, Ty type) {
    // The parentheses keep the read a statement of its own.
    String java = "(" + Ty.of(field.getDeclaringClass()) + "." + field.getName() + ")";
    return add(new Step(type, java, List.of(), null, (in, values) -> in.load(field).get(null)));
  }

  private Step pokeOnce(Step at) {
    Class<?> declared = at.type().raw();
    Class<?> actual = run.valueOf(at).getClass();
    if (declared.isArray()) return pokeArray(at);
    List<Catalog.Operation> operations = catalog.operationsOf(at.type());
    if (operations.isEmpty() || Program.owns(actual) && !actual.getName().equals(declared.getName()) && chance(0.3)) {
      Class<?> target = actual.isArray() ? actual : catalog.classes.stream().filter(one -> one.getName().equals(actual.getName()))
          .findFirst().orElse(CAST_TARGETS.stream().filter(one -> one.isAssignableFrom(actual)).findFirst().orElse(null));
      if (target == null || !Ty.isVisible(target)) return null;
      Ty type = Ty.filled(target, Ty.ANY);
      return add(new Step(type, "(" + type + ") (Object) %0", List.of(at), null, (in, values) -> in.load(target).cast(values[0])));
    }
    return call(pick(operations), at, 1);
  }

  private Step pokeArray(Step array) {
    int length = Array.getLength(run.valueOf(array));
    if (length == 0) return null;
    int index = chance(0.8) ? 0 : random.nextInt(length);
    Ty element = Ty.filled(array.type().raw().getComponentType(), Ty.ANY);
    if (!element.raw().isPrimitive() && chance(0.5)) {
      return add(new Step(element, "%0[" + index + "]", List.of(array), null, (in, values) -> Array.get(values[0], index)));
    }
    Step value = obtain(element, 2);
    if (value == null) return null;
    return add(new Step(Ty.of(void.class), "%0[" + index + "] = %1", List.of(array, value), null, (in, values) -> {
      Array.set(values[0], index, values[1]);
      return null;
    }));
  }

  /** Returns a step whose result can be passed for the type. */
  private Step obtain(Ty wanted, int depth) {
    if (wanted.raw().isPrimitive()) return add(Values.primitive(wanted.raw(), random));
    if (!wanted.equals(Ty.NULL) && !chance(0.1)) {
      List<Step> known = pool.stream()
          .filter(one -> one.type().isAssignableTo(wanted) && Values.isUsual(run.valueOf(one), DEEPEST)).toList();
      Step found = !known.isEmpty() && chance(0.5) ? repeat(pick(known)) : depth > DEEPEST ? null : create(wanted, depth);
      if (found != null && Values.isUsual(run.valueOf(found), DEEPEST)) return found;
    }
    return add(Step.literal(Ty.NULL, "null", null));
  }

  private Step create(Ty wanted, int depth) {
    Class<?> raw = wanted.raw();
    Ty[] arguments = wanted.arguments().stream().map(Ty::bound).toArray(Ty[]::new);
    if (raw.isArray()) return array(raw.getComponentType(), depth);
    if (!Values.implementations(raw).isEmpty()) return collection(Ty.of(pick(Values.implementations(raw)), arguments), depth);
    List<Step> sink = Values.sink(raw, random).stream().map(this::add).toList();
    if (!sink.isEmpty()) return sink.get(sink.size() - 1);
    if (raw == Optional.class) {
      return wrap(Ty.of(raw, arguments), "Optional.<" + arguments[0] + ">ofNullable(%0)", depth,
          (in, values) -> Optional.ofNullable(values[0]));
    }
    if (raw == AtomicReference.class) {
      Ty type = Ty.of(raw, arguments);
      return wrap(type, "new " + type + "(%0)", depth, (in, values) -> new AtomicReference<>(values[0]));
    }
    if (raw == Map.Entry.class && arguments[0].raw() == String.class) {
      Ty type = Ty.of(AbstractMap.SimpleEntry.class, arguments);
      return wrap(type, "new " + type + "(\"a\", %0)", depth, (in, values) -> new AbstractMap.SimpleEntry<>("a", values[0]));
    }
    List<Step> objects = Values.objects().stream().filter(one -> one.type().isAssignableTo(wanted)).toList();
    Step own = objects.isEmpty() || chance(0.35) ? ofProgram(wanted, depth) : null;
    return own != null || objects.isEmpty() ? own : add(pick(objects));
  }

  private Step wrap(Ty type, String java, int depth, Step.Action action) {
    Step content = obtain(type.arguments().get(type.arguments().size() - 1), depth + 1);
    return content == null ? null : add(new Step(type, java, List.of(content), null, action));
  }

  private Step array(Class<?> declared, int depth) {
    Class<?> component = declared == Object.class && chance(0.3) ? pick(List.of(Integer.class, String.class)) : declared;
    List<Step> elements = new ArrayList<>();
    for (int i = pick(List.of(0, 1, 1, 1, 2, 2, 3)); i > 0; i--) elements.add(obtain(Ty.filled(component, Ty.ANY), depth + 1));
    if (elements.contains(null)) return null;
    Ty type = Ty.of(component.arrayType());
    return add(new Step(type, "new " + type + " {" + list(0, elements.size()) + "}", elements, null, (in, values) -> {
      Object array = Array.newInstance(in.load(component), values.length);
      for (int i = 0; i < values.length; i++) Array.set(array, i, values[i]);
      return array;
    }));
  }

  private Step collection(Ty type, int depth) {
    Step made = add(new Step(type, "new " + type + "()", List.of(), null, (in, values) -> type.raw().getConstructor().newInstance()));
    Catalog.Operation insert = catalog.operationsOf(type).stream()
        .filter(one -> List.of("add", "put").contains(one.member().getName())).findFirst().orElseThrow();
    for (int i = pick(List.of(0, 1, 1, 1, 2)); i > 0 && made != null; i--) call(insert, made, depth);
    return made;
  }

  /** Returns a constant of the program, or the result of one of its constructors or methods. */
  private Step ofProgram(Ty wanted, int depth) {
    if (depth > DEEPEST) return null;
    List<Supplier<Step>> sources = new ArrayList<>();
    for (Field field : catalog.constants) {
      Ty type = Ty.resolve(field.getGenericType(), Map.of());
      if (!type.isAssignableTo(wanted)) continue;
      sources.add(() -> readStatic(field, type));
    }
    for (Executable member : catalog.members) {
      if (member instanceof Method method) {
        boolean needsItself = Catalog.needsReceiver(member) && wanted.raw() != Object.class
            && wanted.raw().isAssignableFrom(member.getDeclaringClass());
        if (!needsItself && Ty.resolve(method.getGenericReturnType(), Map.of()).isAssignableTo(wanted))
          sources.add(() -> call(member, depth));
        continue;
      }
      Ty made = Ty.filled(member.getDeclaringClass(), wanted.arguments().isEmpty() ? Ty.OBJECT : wanted.arguments().get(0).bound());
      boolean copies = Arrays.asList(member.getParameterTypes()).contains(member.getDeclaringClass());
      if (made.isAssignableTo(wanted) && !(copies && depth > 2)) sources.add(() -> call(Catalog.operation(member, made), null, depth));
    }
    Step made = sources.isEmpty() ? null : pick(sources).get();
    return made != null && made.type().isAssignableTo(wanted) ? made : null;
  }
}
