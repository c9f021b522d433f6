public class X {
    private static final int LENGTH = 8;
    private final byte[] marks = new byte[LENGTH];

    public boolean mark(int day) {
        if (day < 0 || day >= marks.length) return false;
        boolean isNew = marks[day] == 0;
        marks[day] = 1;
        return isNew;
    }

    public void clear(int day) {
        if (day >= 0 && day < marks.length) marks[day] = 0;
    }
}
