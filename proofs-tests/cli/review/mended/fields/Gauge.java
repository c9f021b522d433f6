// SPDX-License-Identifier: Apache-2.0
/** One gauge can erase the cells of another. */
public class Gauge {
    public final int[] marks = {1};

    public void erase(int[] sheet) {
        if (sheet != null && sheet != marks && sheet.length > 0) {
            sheet[0] = 0;
        }
    }

    boolean repOK() {
        return marks != null && marks.length == 1 && marks[0] > 0;
    }
}
