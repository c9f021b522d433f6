import java.util.*;

// An earlier call may have left a wrapper in an object that an initializer built. Each Open method then fails.
class Singletons {
  private enum Registry {
    ONLY;

    private List<String> names = new ArrayList<>();
  }

  private static final class Box {
    private Map<String, String> map = new HashMap<>();
    private Set<String> set = new HashSet<>();
  }

  private static final Box BOX = new Box();

  static void freeze() {
    Registry.ONLY.names = Collections.unmodifiableList(new ArrayList<>());
    BOX.map = Collections.unmodifiableMap(new HashMap<>());
    BOX.set = Collections.unmodifiableSet(BOX.set);
  }

  static void listOpen() { Registry.ONLY.names.add("a"); }

  static void mapOpen() { BOX.map.clear(); }

  static void setOpen() { BOX.set.clear(); }

  static int size() { return Registry.ONLY.names.size() + BOX.set.size(); }

  static void renewed() {
    BOX.map = new HashMap<>();
    BOX.map.clear();
  }

  static String firstWrong() { return Registry.ONLY.names.get(0); }
}
