// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicReference;

/** The checker only reads an atomic reference. */
public class Reading {
  private final AtomicReference<String> name = new AtomicReference<>("");

  public int length() { return name.get().length(); }

  public boolean repOK() { return name != null && name.get() != null; }
}
