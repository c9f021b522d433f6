// SPDX-License-Identifier: Apache-2.0
package java.util;

abstract class LinkedHashMap_Entries<K, V> extends HashMap_Entries<K, V> {
  LinkedHashMap.Entry<K, V> head, tail;

  @Override
  boolean isLinked() { return true; }

  /** The entries of an input are listed before any code walks them. */
  final LinkedHashMap.Entry<K, V> read$head() {
    isGuarded();
    return head;
  }

  final LinkedHashMap.Entry<K, V> read$tail() {
    isGuarded();
    return tail;
  }
}
