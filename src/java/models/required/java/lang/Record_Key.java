// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** The generated methods of a record whose components are all values call the static methods (classfile/call_sites/records.cpp). */
abstract class Record_Key extends Object_Key {
  boolean isValue$;

  @Override
  protected boolean is$value() { return isValue$; }

  static void markAsValue(Record_Key record) { record.isValue$ = true; }

  static boolean andEqual(boolean before, int a, int b) { return both(before, a == b); }

  static boolean andEqual(boolean before, long a, long b) { return both(before, a == b); }

  static boolean andEqual(boolean before, boolean a, boolean b) { return both(before, select(a, b, !b)); }

  static boolean andEqual(boolean before, Object a, Object b) { return both(before, a == null ? same(b, null) : a.equals(b)); }
}
