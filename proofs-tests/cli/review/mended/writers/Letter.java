// SPDX-License-Identifier: Apache-2.0
public class Letter {
    private final Stamp part = new Stamp();

    public Stamp part() {
        return part;
    }

    boolean repOK() {
        return part != null && part.value > 0;
    }
}
