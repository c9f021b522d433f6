// SPDX-License-Identifier: Apache-2.0
public class Form {
    public static final class Line {
        int value = 1;
    }

    private final Line line = new Line();

    public Line line() {
        return line;
    }

    boolean repOK() {
        return line != null && line.value > 0;
    }
}
