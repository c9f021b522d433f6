// SPDX-License-Identifier: Apache-2.0
/** The box with the public array never leaves. */
public class Inside {
    public static final class Box {
        public final int[] weights = {1};
    }

    private final Box box = new Box();

    public int weight() {
        return box.weights[0];
    }

    boolean repOK() {
        return box != null && box.weights != null && box.weights.length == 1 && box.weights[0] > 0;
    }
}
