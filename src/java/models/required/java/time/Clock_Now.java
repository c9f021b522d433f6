// SPDX-License-Identifier: Apache-2.0
package java.time;

import static java.time.temporal.ChronoField.NANO_OF_SECOND;

/** The clock shows any time from 1970 to 9999, and may go back. */
class Clock_Now {
  static native long reading(long least, long greatest);

  static Instant currentInstant() {
    return Instant.ofEpochSecond(reading(0, 253_402_300_799L)).with(NANO_OF_SECOND, reading(0, 999_999_999));
  }
}
