// SPDX-License-Identifier: Apache-2.0
package java.time;

import static java.time.Clock_Now.reading;

class LocalTime_Now {
  public static LocalTime now() {
    return LocalTime.of((int) reading(0, 23), (int) reading(0, 59), (int) reading(0, 59), (int) reading(0, 999_999_999));
  }
}
