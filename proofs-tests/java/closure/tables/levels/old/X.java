public class X {
    private static final int LENGTH = 8;
    private final int[] levels = new int[LENGTH];

    public void add(int hour, int amount) {
        if (hour < 0 || hour >= levels.length) throw new IllegalArgumentException();
        levels[hour] += amount;
    }

    public int get(int hour) {
        if (hour < 0 || hour >= levels.length) throw new IllegalArgumentException();
        return levels[hour];
    }
}
