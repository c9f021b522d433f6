// SPDX-License-Identifier: Apache-2.0
// A stack in an array, with methods that fill what the caller gives.
public class Ints {
  int[] data = new int[2];
  int size;
  public boolean valid() { return data != null && size >= 0 && size <= data.length; }
  public void push(int v) { if (size < data.length) data[size++] = v; }
  public void pushAny(int v) { data[size++] = v; }
  public void copyTo(int[] out) { if (out != null && out.length >= size) System.arraycopy(data, 0, out, 0, size); }
  public void drainTo(int[] out) { if (out == null) return; for (int i = 0; i < out.length && size > 0; i++) out[i] = data[--size]; }
  public void moveTop(Ints to) { if (to != null && size > 0 && to.size < to.data.length) { int v = data[--size]; to.push(v); } }
  public java.util.List<Integer> top() { java.util.List<Integer> l = new java.util.ArrayList<>(); if (size > 0) l.add(data[size - 1]); return l; }
}
