import java.util.*;

class States {
  private final short[] samples = new short[40];
  void put(int at, short v) { samples[at] = v; }
  int at(int i) { return samples[i]; }
  int twice() { return samples[30] * 2; }
}

class Cursor {
  private int at = 1;
  void step() { at++; }
  int line() { return at; }
}

class Pager {
  private int at = 1;
  void step() { at++; }
  int page() { return at; }
  boolean isFirst() { return at == 1; }
}

class Guests {
  private final List<String> names;
  Guests(boolean closed) { names = closed ? Collections.unmodifiableList(new ArrayList<>()) : new ArrayList<>(); }
  boolean isEmpty() { return names.size() == 0; }
  void reset() { names.clear(); }
}
