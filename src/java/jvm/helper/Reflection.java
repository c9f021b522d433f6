/** Makes objects in states that no constructor gives, and looks into objects. */
final class Reflection {
  private Reflection() {}

  private static final Object UNSAFE = unsafe();

  private static Object unsafe() {
    try {
      java.lang.reflect.Field only = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
      only.setAccessible(true);
      return only.get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object ask(String method, Class<?>[] types, Object... arguments) {
    try {
      return UNSAFE.getClass().getMethod(method, types).invoke(UNSAFE, arguments);
    } catch (java.lang.reflect.InvocationTargetException e) {
      throw new IllegalStateException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static final Class<?>[] FIELD = {java.lang.reflect.Field.class};

  private static java.lang.reflect.Field field(Class<?> owner, String name) {
    try {
      java.lang.reflect.Field field = owner.getDeclaredField(name);
      if (java.lang.reflect.Modifier.isStatic(field.getModifiers()))
        Class.forName(owner.getName(), true, owner.getClassLoader());
      return field;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object base(java.lang.reflect.Field field, Object object) {
    boolean isStatic = java.lang.reflect.Modifier.isStatic(field.getModifiers());
    // Unsafe checks nothing, and a wrong object would end the JVM.
    return isStatic ? ask("staticFieldBase", FIELD, field) : field.getDeclaringClass().cast(java.util.Objects.requireNonNull(object));
  }

  private static long offset(java.lang.reflect.Field field) {
    boolean isStatic = java.lang.reflect.Modifier.isStatic(field.getModifiers());
    if (!isStatic && field.getDeclaringClass().getSuperclass().getName().equals("java.lang.Record")) return componentOffset(field);
    return (Long) ask(isStatic ? "staticFieldOffset" : "objectFieldOffset", FIELD, field);
  }

  /** sun.misc.Unsafe has no offsets for the fields of a record. */
  private static long componentOffset(java.lang.reflect.Field field) {
    try {
      Class<?> internal = Class.forName("jdk.internal.misc.Unsafe");
      return Reflection.<Long>call(get(null, internal, "theUnsafe"), internal, "objectFieldOffset", FIELD, field);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** "Int" for int, "Object" for references. */
  private static String kind(Class<?> type) {
    if (!type.isPrimitive()) return "Object";
    String name = type.getName();
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  /** The class of that name, as Class.getName gives it. */
  static Class<?> type(String name) {
    try {
      return Class.forName(name, true, Reflection.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** An object of the class with fields that are null, false or 0; no constructor runs, but that of a lock. */
  @SuppressWarnings("unchecked")
  static <T> T make(Class<T> type) {
    if (type == java.util.concurrent.locks.ReentrantLock.class) return (T) new java.util.concurrent.locks.ReentrantLock();
    return (T) ask("allocateInstance", new Class<?>[] {Class.class}, type);
  }

  /** The object that has the last field of a path such as "INSTANCE.left", which begins with a static field. */
  private static Object holder(Class<?> owner, String path) {
    return get(null, owner, path.substring(0, path.lastIndexOf('.')));
  }

  private static String lastOf(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }

  private static Class<?> declaring(Object holder, String name) {
    for (Class<?> type = holder == null ? null : holder.getClass(); type != null; type = type.getSuperclass())
      for (java.lang.reflect.Field field : type.getDeclaredFields())
        if (field.getName().equals(name)) return type;
    return null;
  }

  /** The type of a field, or of a path's last field; null where the path ends early. */
  static Class<?> typeOf(Class<?> owner, String name) {
    Class<?> in = name.contains(".") ? declaring(holder(owner, name), lastOf(name)) : owner;
    return in == null ? null : field(in, lastOf(name)).getType();
  }

  /** Sets a field that class `owner` declares, a private or final one too, or a path; the object of a static one is null. */
  static void set(Object object, Class<?> owner, String name, Object value) {
    if (name.contains(".")) {
      Object holder = holder(owner, name);
      Class<?> in = declaring(holder, lastOf(name));
      if (in != null) set(holder, in, lastOf(name), value);
      return;
    }
    java.lang.reflect.Field field = field(owner, name);
    if (object == null && java.lang.reflect.Modifier.isFinal(field.getModifiers())) STATICS.putIfAbsent(field, get(null, owner, name));
    Class<?> type = field.getType().isPrimitive() ? field.getType() : Object.class;
    ask("put" + kind(type), new Class<?>[] {Object.class, long.class, type}, base(field, object), offset(field), value);
  }

  /** Gives the field what a constructor would: a lambda that calls a method of class `in`, perhaps with the object before its own arguments. */
  static void setLambda(Object object, Class<?> owner, String name, Class<?> in, String method, String descriptor, boolean withObject)
      throws ReflectiveOperationException {
    Object[] captured = withObject ? new Object[] {object} : new Object[0];
    set(object, owner, name, function(field(owner, name).getType(), in, method, descriptor, () -> captured));
  }

  /** An object of the interface that calls a method of class `in`, with the captured values before its own arguments. */
  static Object function(Class<?> of, Class<?> in, String method, String descriptor, java.util.concurrent.Callable<Object[]> captured)
      throws ReflectiveOperationException {
    java.lang.invoke.MethodHandles.Lookup all = get(null, java.lang.invoke.MethodHandles.Lookup.class, "IMPL_LOOKUP");
    ClassLoader loader = in.getClassLoader() != null ? in.getClassLoader() : of.getClassLoader();
    java.lang.invoke.MethodType type = java.lang.invoke.MethodType.fromMethodDescriptorString(descriptor, loader);
    java.lang.invoke.MethodHandle found;
    try {
      found = method.equals("<init>") ? all.findConstructor(in, type) : all.findStatic(in, method, type);
    } catch (ReflectiveOperationException notStatic) {
      found = all.findVirtual(in, method, type);
    }
    java.lang.invoke.MethodHandle target = found.asFixedArity();
    return java.lang.reflect.Proxy.newProxyInstance(loader, new Class<?>[] {of}, (lambda, called, given) -> {
      boolean isAbstract = java.lang.reflect.Modifier.isAbstract(called.getModifiers());
      java.lang.invoke.MethodHandle body = isAbstract ? java.lang.invoke.MethodHandles.insertArguments(target, 0, captured.call())
          : all.unreflectSpecial(called, called.getDeclaringClass()).bindTo(lambda);
      return body.asType(body.type().changeReturnType(called.getReturnType())).invokeWithArguments(given);
    });
  }

  /** What such a field holds. */
  @SuppressWarnings("unchecked")
  static <T> T get(Object object, Class<?> owner, String name) {
    if (name.equals("class")) return (T) owner;
    if (name.contains(".")) {
      Object holder = holder(owner, name);
      Class<?> in = declaring(holder, lastOf(name));
      return in == null ? null : get(holder, in, lastOf(name));
    }
    java.lang.reflect.Field field = field(owner, name);
    return (T) ask("get" + kind(field.getType()), new Class<?>[] {Object.class, long.class}, base(field, object), offset(field));
  }

  private static final java.util.Map<java.lang.reflect.Field, Object> STATICS = new java.util.LinkedHashMap<>();

  /** Gives static fields of the classes what they had when this was called first, or before a test replaced a final one. */
  static void restore(Class<?>... classes) {
    for (Class<?> type : classes)
      for (java.lang.reflect.Field field : type.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        if (!java.lang.reflect.Modifier.isStatic(modifiers) || (java.lang.reflect.Modifier.isFinal(modifiers) && !STATICS.containsKey(field))) continue;
        if (!STATICS.containsKey(field)) STATICS.put(field, get(null, type, field.getName()));
        set(null, type, field.getName(), STATICS.get(field));
      }
  }

  /** Calls a method that class `owner` declares, a private one too; the receiver of a static one is null. */
  @SuppressWarnings("unchecked")
  static <T> T call(Object receiver, Class<?> owner, String name, Class<?>[] types, Object... arguments) throws Throwable {
    java.lang.invoke.MethodHandles.Lookup all = get(null, java.lang.invoke.MethodHandles.Lookup.class, "IMPL_LOOKUP");
    if (name.equals("<init>"))
      return (T) all.unreflectConstructor(owner.getDeclaredConstructor(types)).asFixedArity().invokeWithArguments(arguments);
    java.lang.reflect.Method method = owner.getDeclaredMethod(name, types);
    java.lang.invoke.MethodHandle handle = all.unreflect(method);
    if (!java.lang.reflect.Modifier.isStatic(method.getModifiers())) handle = handle.bindTo(receiver);
    return (T) handle.asFixedArity().invokeWithArguments(arguments);
  }
}
