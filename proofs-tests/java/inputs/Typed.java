// sorted safe; sortedRaw violation 13; larger inconclusive; largerRaw violation 21; apart safe; touched safe; planned inconclusive; sum safe; sumOfAny violation 58
import java.util.*;

/** Collections of the input are such as their public methods make, with elements of their types. */
@SuppressWarnings({"rawtypes", "unchecked"})
class Typed {
  static void sorted(ArrayList<Integer> all) {
    if (all != null && all.size() == 2 && !all.contains(null)) Collections.sort(all);
  }

  static void sortedRaw(ArrayList all) {
    if (all == null || all.size() != 2 || all.contains(null)) return;
    Collections.max(all);
  }

  static <T extends Comparable<? super T>> boolean larger(T a, T b, String text, Integer number) {
    return a != null && b != null && a.compareTo(b) > 0;
  }

  static <T extends Comparable> boolean largerRaw(T a, T b, String text, Integer number) {
    return a != null && b != null && a.compareTo(b) > 0;
  }

  static void apart(ArrayList<Object> a, ArrayList<Object> b) {
    if (a == null || b == null || a == b || a.isEmpty() || b.isEmpty()) return;
    a.set(0, a);
    b.set(0, b);
    assert a.get(0) == a;
  }

  /** Each node in a bin is one of the list. */
  static void touched(LinkedHashMap<Object, Object> all) {
    if (all != null && all.size() == 3) all.get(null);
  }

  enum Day { MONDAY }

  static void planned(EnumMap<Day, String> plan) {
    if (plan != null) plan.put(Day.MONDAY, "rest");
  }

  private final List<Integer> numbers = new LinkedList<>(), boxes = new ArrayList<>();

  void add(int number, Integer box) {
    numbers.add(number);
    boxes.add(box);
  }

  int sum() {
    int sum = 0;
    for (int n : numbers) sum += n;
    return sum;
  }

  /** Somebody may have added null. */
  int sumOfAny() {
    int sum = 0;
    for (int n : boxes) sum += n;
    return sum;
  }
}
