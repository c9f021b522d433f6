// SPDX-License-Identifier: Apache-2.0
public class Eraser {
    public static void erase(Cell cell) {
        cell.value = 0;
    }

    public static void erase(Form.Line line) {
        line.value = 0;
    }
}
