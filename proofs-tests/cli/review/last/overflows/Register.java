// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** Two registers that hold each other overflow the stack, inside a loop that calls an iterator. */
public final class Register extends AbstractMap<Integer, Register> {
  private final List<Register> all = new ArrayList<>();
  public Set<Entry<Integer, Register>> entrySet() {
    Set<Entry<Integer, Register>> entries = new HashSet<>();
    for (Register one : all) entries.add(new SimpleEntry<>(entries.size(), one));
    return entries;
  }
  public Register put(Integer key, Register value) {
    all.add(value);
    return null;
  }
}
