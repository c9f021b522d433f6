import java.util.ArrayList;
import java.util.List;

class Names {
  private final List<String> names = new ArrayList<>();

  void put(String name) { names.add(name); }
}
