import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;

public class Atomics {
  private static int digest(Object... all) {
    int sum = 0;
    for (Object one : all) sum = 3 * sum + (one instanceof Number n ? n.intValue() : Boolean.TRUE.equals(one) ? 1 : 0);
    return sum;
  }

  // judges java/util/concurrent/atomic/AtomicInteger: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange addAndGet getAndAdd getAndIncrement getAndDecrement incrementAndGet decrementAndGet
  // with: 3, -5
  public static int integerCell(int x, int y) {
    var a = new AtomicInteger();
    int sum = 0;
    a.set(x); sum = digest(sum, a.get());
    a.lazySet(y); sum = digest(sum, a.get());
    a.setPlain(x); sum = digest(sum, a.getPlain());
    a.setOpaque(y); sum = digest(sum, a.getOpaque());
    a.setRelease(x); sum = digest(sum, a.getAcquire());
    sum = digest(sum, a.addAndGet(y), a.getAndAdd(x), a.getAndIncrement(), a.incrementAndGet(), a.getAndDecrement(), a.decrementAndGet());
    return digest(sum, a.getAndSet(y), a.compareAndSet(x, y), a.weakCompareAndSet(y, x), a.weakCompareAndSetPlain(x, y),
        a.weakCompareAndSetVolatile(y, x), a.compareAndExchange(y, x), a.compareAndExchange(x, y), a.get());
  }

  // judges java/util/concurrent/atomic/AtomicIntegerArray: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange addAndGet getAndAdd getAndIncrement getAndDecrement incrementAndGet decrementAndGet
  // with: 1, 3, -5
  public static int integerArray(int i, int x, int y) {
    var a = new AtomicIntegerArray(2);
    int sum = 0;
    a.set(i, x); sum = digest(sum, a.get(i));
    a.lazySet(i, y); sum = digest(sum, a.get(i));
    a.setPlain(i, x); sum = digest(sum, a.getPlain(i));
    a.setOpaque(i, y); sum = digest(sum, a.getOpaque(i));
    a.setRelease(i, x); sum = digest(sum, a.getAcquire(i));
    sum = digest(sum, a.addAndGet(i, y), a.getAndAdd(i, x), a.getAndIncrement(i), a.incrementAndGet(i), a.getAndDecrement(i), a.decrementAndGet(i));
    return digest(sum, a.getAndSet(i, y), a.compareAndSet(i, x, y), a.weakCompareAndSet(i, y, x), a.weakCompareAndSetPlain(i, x, y),
        a.weakCompareAndSetVolatile(i, y, x), a.compareAndExchange(i, y, x), a.compareAndExchange(i, x, y), a.get(i));
  }

  // judges java/util/concurrent/atomic/AtomicLong: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange addAndGet getAndAdd getAndIncrement getAndDecrement incrementAndGet decrementAndGet
  // with: 3, -5
  public static int longCell(long x, long y) {
    var a = new AtomicLong();
    int sum = 0;
    a.set(x); sum = digest(sum, a.get());
    a.lazySet(y); sum = digest(sum, a.get());
    a.setPlain(x); sum = digest(sum, a.getPlain());
    a.setOpaque(y); sum = digest(sum, a.getOpaque());
    a.setRelease(x); sum = digest(sum, a.getAcquire());
    sum = digest(sum, a.addAndGet(y), a.getAndAdd(x), a.getAndIncrement(), a.incrementAndGet(), a.getAndDecrement(), a.decrementAndGet());
    return digest(sum, a.getAndSet(y), a.compareAndSet(x, y), a.weakCompareAndSet(y, x), a.weakCompareAndSetPlain(x, y),
        a.weakCompareAndSetVolatile(y, x), a.compareAndExchange(y, x), a.compareAndExchange(x, y), a.get());
  }

  // judges java/util/concurrent/atomic/AtomicLongArray: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange addAndGet getAndAdd getAndIncrement getAndDecrement incrementAndGet decrementAndGet
  // with: 1, 3, -5
  public static int longArray(int i, long x, long y) {
    var a = new AtomicLongArray(2);
    int sum = 0;
    a.set(i, x); sum = digest(sum, a.get(i));
    a.lazySet(i, y); sum = digest(sum, a.get(i));
    a.setPlain(i, x); sum = digest(sum, a.getPlain(i));
    a.setOpaque(i, y); sum = digest(sum, a.getOpaque(i));
    a.setRelease(i, x); sum = digest(sum, a.getAcquire(i));
    sum = digest(sum, a.addAndGet(i, y), a.getAndAdd(i, x), a.getAndIncrement(i), a.incrementAndGet(i), a.getAndDecrement(i), a.decrementAndGet(i));
    return digest(sum, a.getAndSet(i, y), a.compareAndSet(i, x, y), a.weakCompareAndSet(i, y, x), a.weakCompareAndSetPlain(i, x, y),
        a.weakCompareAndSetVolatile(i, y, x), a.compareAndExchange(i, y, x), a.compareAndExchange(i, x, y), a.get(i));
  }

  // judges java/util/concurrent/atomic/AtomicBoolean: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange
  // with: true, false
  public static int booleanCell(boolean x, boolean y) {
    var a = new AtomicBoolean();
    int sum = 0;
    a.set(x); sum = digest(sum, a.get());
    a.lazySet(y); sum = digest(sum, a.get());
    a.setPlain(x); sum = digest(sum, a.getPlain());
    a.setOpaque(y); sum = digest(sum, a.getOpaque());
    a.setRelease(x); sum = digest(sum, a.getAcquire());
    return digest(sum, a.getAndSet(y), a.compareAndSet(x, y), a.weakCompareAndSet(y, x), a.weakCompareAndSetPlain(x, y),
        a.weakCompareAndSetVolatile(y, x), a.compareAndExchange(y, x), a.compareAndExchange(x, y), a.get());
  }

  // judges java/util/concurrent/atomic/AtomicReference: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange
  // with: true, false
  public static int referenceCell(boolean x, boolean y) {
    var a = new AtomicReference<Boolean>();
    int sum = 0;
    a.set(x); sum = digest(sum, a.get());
    a.lazySet(y); sum = digest(sum, a.get());
    a.setPlain(x); sum = digest(sum, a.getPlain());
    a.setOpaque(y); sum = digest(sum, a.getOpaque());
    a.setRelease(x); sum = digest(sum, a.getAcquire());
    return digest(sum, a.getAndSet(y), a.compareAndSet(x, y), a.weakCompareAndSet(y, x), a.weakCompareAndSetPlain(x, y),
        a.weakCompareAndSetVolatile(y, x), a.compareAndExchange(y, x), a.compareAndExchange(x, y), a.get());
  }

  // judges java/util/concurrent/atomic/AtomicReferenceArray: get getPlain getOpaque getAcquire set lazySet setPlain setOpaque setRelease getAndSet compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile compareAndExchange
  // with: 1, true, false
  public static int referenceArray(int i, boolean x, boolean y) {
    var a = new AtomicReferenceArray<Boolean>(2);
    int sum = 0;
    a.set(i, x); sum = digest(sum, a.get(i));
    a.lazySet(i, y); sum = digest(sum, a.get(i));
    a.setPlain(i, x); sum = digest(sum, a.getPlain(i));
    a.setOpaque(i, y); sum = digest(sum, a.getOpaque(i));
    a.setRelease(i, x); sum = digest(sum, a.getAcquire(i));
    return digest(sum, a.getAndSet(i, y), a.compareAndSet(i, x, y), a.weakCompareAndSet(i, y, x), a.weakCompareAndSetPlain(i, x, y),
        a.weakCompareAndSetVolatile(i, y, x), a.compareAndExchange(i, y, x), a.compareAndExchange(i, x, y), a.get(i));
  }

  public static long added(long n) {
    LongAdder sum = new LongAdder();
    sum.add(n);
    sum.increment();
    return sum.sumThenReset() + sum.sum();
  }

  // concrete only
  public static int reseeded(long seed) {
    Random random = new Random(1);
    random.setSeed(seed);
    return random.nextInt(100);
  }

  // judges java/util/concurrent/ConcurrentLinkedQueue:
  // with: 0, 1
  // with: 0, 4
  // with: 1, 2
  // with: 2, 2
  // concrete only
  public static int queued(int kind, int n) {
    Queue<Integer> q = kind == 1 ? new LinkedBlockingQueue<>() : kind == 2 ? new ArrayBlockingQueue<>(4) : new ConcurrentLinkedQueue<>(List.of(7, 8));
    for (int i = 0; i < 5; i++) q.offer(i);
    int sum = digest(q.remove(n), q.poll(), q.poll(), q.addAll(List.of(5, 6)), q.size(), q.peek(), digest(q.toArray()));
    q.clear();
    return digest(sum, q.poll(), q.add(n), q.poll());
  }

  // judges java/util/concurrent/locks/ReentrantLock: newCondition hasWaiters
  // with: true
  // with: false
  public static boolean signalled(boolean isHeld) {
    ReentrantLock lock = new ReentrantLock();
    if (isHeld) lock.lock();
    lock.newCondition().signalAll();
    return lock.hasWaiters(lock.newCondition());
  }
}
