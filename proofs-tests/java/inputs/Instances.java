// boxes safe; fields safe; copied inconclusive; nested safe; alike violation 17; below violation 18; variable violation 19; retyped violation 21; retypedInBox violation 22; ownTwice violation 23
import java.util.*;

/** An object of the input has one set of type arguments. Where the types admit an alias, or the program goes around them, it is there. */
class Instances {
  static class Box<T> { T value; }
  Box<Integer> numbers;
  Box<String> texts;
  Box<Object> any;

  static void boxes(Box<Integer> a, Box<String> b) { if (a != null && b != null) { a.value = 1000; String s = b.value; } }
  void fields(Box<Long> a) { assert a == null || (a != (Object) numbers && a != (Object) texts); }
  static void copied(ArrayList<Integer> from, ArrayList<Long> to) { if (from != null && to != null) for (Integer n : from) to.add(1000L); }
  static void nested(ArrayList<ArrayList<Integer>> all) {
    if (all != null && !all.isEmpty() && all.get(0) != null && all.get(0).add(1000)) { ArrayList<Integer> last = all.get(all.size() - 1); } }

  static void alike(Box<Integer> a, Box<Integer> b) { assert a == null || a != b; }
  static void below(Box<? extends Number> a, Box<Integer> b) { assert a == null || a != b; }
  static <T> void variable(Box<T> a, Box<Integer> b) { assert a == null || a != b; }

  @SuppressWarnings("unchecked") void retyped(Box<String> a) { if (a != null) { any = (Box<Object>) (Box<?>) a; assert any != (Object) a; } }
  @SuppressWarnings("unchecked") static void retypedInBox(Box<String> a) { if (a != null) { var l = new ArrayList<Box<Long>>(); l.add((Box<Long>) (Box<?>) a); assert l.get(0) == null; } }
  @SuppressWarnings("unchecked") void ownTwice(int x) { Box<?> b = new Box<>(); numbers = (Box<Integer>) b; texts = (Box<String>) b; assert numbers != (Object) texts; }
}
