package heapsumlaws;

/** The class's own checker holds after any calls: it returns true, or returns at all if it is void. It may be private. */
public final class CheckerLaw {
  public static boolean check(Object object, String checker) {
    try {
      if (Boolean.FALSE.equals(find(object.getClass(), checker).invoke(object))) throw new BrokenLaw("%s() returns false", checker);
      return true;
    } catch (java.lang.reflect.InvocationTargetException e) {
      Throwable thrown = e.getCause();
      // Any other error is a limit of the run, such as the depth of the stack.
      if (thrown instanceof java.lang.Error && !(thrown instanceof AssertionError)) throw (java.lang.Error) thrown;
      throw broken(thrown, checker);
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /**
   * A call has thrown this. The law is broken if a method has called the checker, and that threw. A constructor may refuse its
   * arguments in this way, and scan reports a failed assertion as a bug.
   */
  public static void examine(Throwable thrown, String owner, String checker) {
    if (thrown instanceof java.lang.Error) return;
    boolean isInChecker = false;
    for (StackTraceElement frame : thrown.getStackTrace()) {
      if (!frame.getClassName().equals(owner)) continue;
      if (frame.getMethodName().equals("<init>")) return;
      isInChecker |= frame.getMethodName().equals(checker);
    }
    if (isInChecker) throw broken(thrown, checker);
  }

  private static java.lang.reflect.Method find(Class<?> type, String name) {
    for (Class<?> c = type; c != null; c = c.getSuperclass())
      for (java.lang.reflect.Method method : c.getDeclaredMethods())
        if (method.getName().equals(name) && method.getParameterCount() == 0) return opened(method);
    try {
      return opened(type.getMethod(name));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static java.lang.reflect.Method opened(java.lang.reflect.Method method) {
    method.setAccessible(true);
    return method;
  }

  private static BrokenLaw broken(Throwable thrown, String checker) {
    String where = "";
    for (StackTraceElement frame : thrown.getStackTrace())
      if (where.isEmpty() && frame.getMethodName().equals(checker) && frame.getLineNumber() > 0) where = " at line " + frame.getLineNumber();
    return new BrokenLaw("%s() throws %s%s", checker, thrown.getClass().getSimpleName(), where);
  }
}
