// SPDX-License-Identifier: Apache-2.0
// Type variables with several bounds. The casts that the source spells out may fail.
public class Shelf<T extends Shelf.Named> {
  public interface Named { int id(); }

  public interface Sized { int size(); }

  public static final class Label implements Named {
    public int id() { return 1; }
  }

  public static final class Crate implements Named, Sized {
    public int size;

    public int id() { return 2; }
    public int size() { return size; }
  }

  private T item;

  public Shelf(T item) { this.item = item; }

  private T item() { return item; }

  // The T of these methods hides that of the class.
  public <T extends Named & Sized> int hiddenField(T other) { return item == null ? 0 : ((Sized) item).size(); }
  public <T extends Named & Sized> int hiddenResult(T other) { return item() == null ? 0 : ((Sized) item()).size(); }

  public static <T extends Named & Sized> int either(T sized, Named plain, boolean which) {
    Named n = which ? sized : plain;
    return n == null ? 0 : ((Sized) n).size();
  }

  public static <T extends Named & Sized> int ofWildcard(T sized, Shelf<?> shelf) {
    return shelf == null || shelf.item == null ? 0 : ((Sized) shelf.item).size();
  }

  @SuppressWarnings("rawtypes")
  public static <T extends Named & Sized> int ofRaw(T sized, Shelf shelf) {
    return shelf == null || shelf.item == null ? 0 : ((Sized) shelf.item).size();
  }

  @SuppressWarnings("unchecked")
  public static <T extends Named & Sized> int unchecked(Named plain) {
    T t = (T) plain;
    return t == null ? 0 : t.size();
  }

  public static <T extends Named & Sized> int share(T t) { return t == null ? 0 : 100 / t.size(); }
  public static <T extends Named & Sized> int sum(T t) { return t == null ? 0 : t.id() + t.size(); }
  public static <T extends Named & Sized> int ofFirst(T[] all) { return all == null || all.length == 0 || all[0] == null ? 0 : all[0].size(); }

  private static <T extends Named & Sized> int sizeOf(T t) { return t.size(); }

  @SuppressWarnings("unchecked")
  public static <T extends Named & Sized> int throughHelper(Named plain) { return plain == null ? 0 : sizeOf((T) plain); }
}
