// SPDX-License-Identifier: Apache-2.0
// A bundle whose constructor sets the fields that it inherits.
class Offer { Bundle bundle; int price; Offer(int price) { this.price = price; } }
public class Bundle extends Offer {
  private Offer offer;
  public Bundle(int price) { super(price); offer = new Offer(1); offer.bundle = this; }
  public boolean valid() { return offer == null || (offer.bundle == this && offer.price > 0); }
}
