// SPDX-License-Identifier: Apache-2.0
/** The checker reads only the length of the public array. */
public class Width {
    public final int[] cells = new int[4];
    private int at;

    public void step() {
        at = at == 3 ? 0 : at + 1;
    }

    boolean repOK() {
        return cells != null && cells.length == 4 && at >= 0 && at < 4;
    }
}
