// SPDX-License-Identifier: Apache-2.0
/** Each call on a closed buffer is refused, whether it is empty or not. */
public class Closing<T> {
  private T held;
  private boolean closed;

  public void ensureOpen() {
    if (closed) throw new IllegalStateException("closed");
  }

  public void set(T value) {
    ensureOpen();
    held = value;
  }

  public T get() {
    ensureOpen();
    return held;
  }

  public void clear() {
    ensureOpen();
    held = null;
  }

  public void close() {
    closed = true;
  }
}
