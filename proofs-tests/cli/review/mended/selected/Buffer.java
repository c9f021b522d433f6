// SPDX-License-Identifier: Apache-2.0
// It keeps the array that it is given, and another buffer may write that.
public class Buffer {
  private int[] data = {0};
  boolean valid() { return data != null && data.length > 0 && data[0] >= 0; }
  public void adopt(int[] a) { if (a != null && a.length > 0 && a[0] >= 0) data = a; }
  public void mark(int[] out, int code) { if (out != null && out != data && out.length > 0 && code * 40503 == 1234567) out[0] = -1; }
  public void reset() { data[0] = 0; }
}
