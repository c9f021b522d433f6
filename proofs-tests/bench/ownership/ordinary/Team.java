import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

public class Team {
  private final List<String> members = new ArrayList<>();

  public boolean join(String name) {
    if (name == null || members.size() == 11) return false;
    return members.add(name);
  }

  public void disband() { members.clear(); }

  public List<String> members() { return Collections.unmodifiableList(members); }

  boolean valid() { return members != null && members.size() <= 11; }
}
