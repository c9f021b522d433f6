/** A list whose checker ends only if the list does. */
public class Trail {
  static final class Step {
    int height;
    Step next;
  }

  public Step first, spare;

  boolean valid() {
    for (Step s = first; s != null; s = s.next)
      if (s.height < 0) return false;
    return true;
  }

  public void append() {
    Step s = first;
    while (s != null && s.next != null) s = s.next;
    if (s == null) first = new Step();
    else s.next = new Step();
  }

  public void append_closesLongTrails() {
    Step s = first;
    int n = 0;
    for (; s != null && s.next != null; s = s.next) n++;
    if (n > 300) s.next = first.next;
  }

  public void prepend_reusesSpare() {
    int n = 0;
    for (Step s = first; s != null; s = s.next) n++;
    if (spare == null || n < 300) return;
    spare.height = 0;
    spare.next = first;
    first = spare;
  }
}
