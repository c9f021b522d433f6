// SPDX-License-Identifier: Apache-2.0
public class Table {
    private final Cell part = new Cell();

    public Cell part() {
        return part;
    }

    boolean repOK() {
        return part != null && part.value > 0;
    }
}
