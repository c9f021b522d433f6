// SPDX-License-Identifier: Apache-2.0
package shop;

public class Offer {
  public int parts() { return 4; }

  public int days() { return 7; }

  public static int perPart(Offer offer, int price) { return offer == null ? 0 : price / offer.parts(); }

  public static int perDay(Offer offer, int price) { return offer == null ? 0 : price / offer.days(); }
}
