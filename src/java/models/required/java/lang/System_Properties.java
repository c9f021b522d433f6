// SPDX-License-Identifier: Apache-2.0
package java.lang;

class System_Properties {
  public static String getProperty(String key, String otherwise) {
    String value = System.getProperty(key);
    return value == null ? otherwise : value;
  }
}
