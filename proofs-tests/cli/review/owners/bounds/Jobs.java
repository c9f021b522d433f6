// SPDX-License-Identifier: Apache-2.0
// Methods whose type variable has two bounds.
public class Jobs {
  public interface Named { int id(); }
  public interface Sized { int size(); }
  public static class Plain implements Named { public int id() { return 1; } }
  public static class Both implements Named, Sized {
    int size;

    public int id() { return 2; }
    public int size() { return size; }
  }

  public static <T extends Named & Sized> int size(T t) { return t == null ? 0 : t.size(); }
  public static <T extends Named & Sized> int share(T t) { return t == null ? 0 : 10 / t.size(); }
  public static <T extends Named & Sized> int other(T t, Named n) { return n == null ? 0 : ((Sized) n).size(); }
  public static <T extends Named & Sized> int narrowed(T t) { return t == null ? 0 : ((Both) t).size; }
}
