import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;

/** Random calls of a concurrent map and of a lock. */
public class OneThread {
  static Object ofMap(ConcurrentMap<Integer, Integer> map, int which, Integer key, Integer value) {
    switch (which) {
      case 0: return map.remove(key);
      case 1: return map.get(key);
      case 2: return map.putIfAbsent(key, value);
      case 3: return map.merge(key, value, Integer::sum);
      case 4: return map.computeIfAbsent(key, k -> value);
      case 5: return map.size();
      default: return map.put(key, value);
    }
  }

  static Object ofLock(ReentrantLock lock, int which) {
    if (which == 0) lock.lock();
    if (which == 1) return lock.tryLock();
    if (which == 2) return lock.isLocked();
    if (which > 2) ((Lock) lock).unlock();
    return lock.getHoldCount();
  }

  public static void main(String[] words) {
    Random random = new Random(24);
    ConcurrentMap<Integer, Integer> map = new ConcurrentHashMap<>();
    ReentrantLock lock = new ReentrantLock();
    for (int i = 0; i < 500; i++) {
      try {
        System.out.print(ofMap(map, random.nextInt(8), random.nextInt(200), i % 50 == 0 ? null : i));
        System.out.println(ofLock(lock, random.nextInt(6)));
      } catch (RuntimeException e) {
        System.out.println(e.getClass().getName());
      }
    }
    System.out.println(map);
  }
}
