// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

abstract class HashSet_Entries<E> {
  private static Object PRESENT;
  private HashMap<E, Object> map;

  public boolean add(E element) { return same(map.put(element, PRESENT), null); }

  public boolean remove(Object element) { return !same(map.remove(element), null); }

  public Object[] toArray() { return map.keysToArray(new Object[((HashMap_Entries<?, ?>) (Object) map).read$size()]); }
}
