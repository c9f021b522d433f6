import java.util.ArrayList;
import java.util.List;

public class Roster {
  private final List<Integer> scores = new ArrayList<>();
  private long total;

  public int size() {
    return scores.size();
  }

  public long total() {
    return total;
  }

  public void add(int score) {
    if (score < 0) throw new IllegalArgumentException("score");
    scores.add(score);
    total += score;
  }

  public void removeLast() {
    if (!scores.isEmpty()) total -= scores.remove(scores.size() - 1);
  }

  public void clear() {
    scores.clear();
    total = 0;
  }

  boolean repOK() {
    long sum = 0;
    for (int score : scores) {
      if (score < 0) return false;
      sum += score;
    }
    return sum == total;
  }
}
