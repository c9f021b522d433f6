// SPDX-License-Identifier: Apache-2.0
public class Hidden {
    private final Cell part = new Cell();

    public int value() {
        return part.value;
    }

    boolean repOK() {
        return part != null && part.value > 0;
    }
}
