// SPDX-License-Identifier: Apache-2.0
package java.util.stream;

class Collectors_Messages {
  /** The JDK would parse a format. */
  private static IllegalStateException duplicateKeyException(Object key, Object first, Object second) {
    return new IllegalStateException("Duplicate key " + key + " (attempted merging values " + first + " and " + second + ")");
  }
}
