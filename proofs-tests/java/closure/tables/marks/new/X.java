public class X {
    private static final int LENGTH = 8;
    private final byte[] marks = new byte[LENGTH];

    private boolean has(int day) {
        return day >= 0 && day < marks.length;
    }

    public boolean mark(int day) {
        if (!has(day)) return false;
        byte before = marks[day];
        marks[day] = 1;
        return before == 0;
    }

    public void clear(int day) {
        if (has(day)) marks[day] = 0;
    }
}
