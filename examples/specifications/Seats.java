import java.util.TreeMap;

/** A caller of TreeMap, whose contracts are in java/util/TreeMap.jml beside this file. */
public class Seats {
  /** Books seats for a party of eight, and says how many of them were free. */
  static int book(TreeMap<Integer, Object> booked,
      Integer a, Integer b, Integer c, Integer d, Integer e, Integer f, Integer g, Integer h) {
    Integer[] seats = {a, b, c, d, e, f, g, h};
    for (Integer seat : seats) if (seat == null) return 0;
    if (booked == null || booked.size() > 1000) return 0;
    int before = booked.size(), free = 0;
    Object party = new Object();
    for (Integer seat : seats) if (booked.put(seat, party) == null) free++;
    assert booked.size() == before + free;
    return free;
  }
}
