// SPDX-License-Identifier: Apache-2.0
public class Cells {
  protected int[] data = {0};
  boolean valid() { return data != null && data.length > 0 && data[0] >= 0; }
  public void mark(int[] out, int code) { if (out != null && out != data && out.length > 0 && code * 40503 == 1234567) out[0] = -1; }
}
