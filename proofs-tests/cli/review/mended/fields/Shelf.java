// SPDX-License-Identifier: Apache-2.0
/** The array leaves in a box. */
public class Shelf {
    public static final class Box {
        public final int[] weights = {1};
    }

    private final Box box = new Box();

    public Box box() {
        return box;
    }

    boolean repOK() {
        return box != null && box.weights != null && box.weights.length == 1 && box.weights[0] > 0;
    }
}
