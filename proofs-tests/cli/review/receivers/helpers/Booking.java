// SPDX-License-Identifier: Apache-2.0
// A booking that passes itself to a validator object.
final class Validator { final Booking booking; Validator(Booking b) { booking = b; } boolean passes() { return booking.nights > 0; } }
public class Booking {
  int nights;
  public boolean valid() { return new Validator(this).passes(); }
  public void extend() { if (nights < 30) nights++; }
  public void shorten() { nights--; }
}
