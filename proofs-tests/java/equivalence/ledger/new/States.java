// The comments have the expected verdicts, model-labelled.
import java.util.*;

class States {
  private final short[] samples = new short[40];
  void put(int at, short v) { samples[at] = v; }
  // States.at: different
  int at(int i) { return (char) samples[i]; }
  // States.twice: equivalent
  int twice() { return samples[30] << 1; }
}

class Cursor {
  // Cursor.Cursor: inconclusive
  private int at = 0;
  void step() { at++; }
  // Cursor.line: inconclusive
  int line() { return at + 1; }
}

class Pager {
  // Pager.Pager: different
  private int at = 0;
  void step() { at++; }
  // Pager.page: inconclusive
  int page() { return at + 1; }
  // Pager.isFirst: different
  boolean isFirst() { return at <= 1; }
}

class Guests {
  private final List<String> names;
  Guests(boolean closed) { names = closed ? Collections.unmodifiableList(new ArrayList<>()) : new ArrayList<>(); }
  // Guests.isEmpty: equivalent
  boolean isEmpty() { return names.isEmpty(); }
  // Guests.reset: different
  void reset() { if (!names.isEmpty()) names.clear(); }
}
