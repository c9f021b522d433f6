/** Methods that know an order and a pile by their contracts alone: no class implements them. */
public class Ordered {
  interface Order {
    /** Where a thing stands. Numbers are in a total order, so things are too. */
    /*@ pure @*/ int rank(Object a);

    //@ ensures \result == (rank(a) < rank(b));
    /*@ pure @*/ boolean before(Object a, Object b);
  }

  interface Pile {
    //@ ensures \result >= 0;
    /*@ pure @*/ int size();

    //@ requires size() > 0;
    //@ ensures size() == \old(size()) - 1;
    Object take();
  }

  //@ ensures !order.before(a, \result) && !order.before(b, \result) && !order.before(c, \result);
  static /*@ pure @*/ Object least(Order order, Object a, Object b, Object c) {
    Object least = order.before(b, a) ? b : a;
    return order.before(c, least) ? c : least;
  }

  /** Wrong for a pile of one. */
  static /*@ nullable @*/ Object second(Pile pile) {
    if (pile.size() == 0) return null;
    pile.take();
    return pile.take();
  }
}
