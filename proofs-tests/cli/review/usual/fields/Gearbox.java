// SPDX-License-Identifier: Apache-2.0
/** The enum has a private array of numbers that only its constructor writes. */
public class Gearbox {
  public enum Model {
    CITY(3, 2),
    SPORT(4, 3, 2);
    private final int[] ratios;
    Model(int... ratios) { this.ratios = ratios; }
  }
  private Model model = Model.CITY;
  private int gear;
  public void swap(Model next) {
    if (next == null) return;
    model = next;
    gear = 0;
  }
  public int ratio() { return model.ratios[gear]; }
  boolean repOK() { return model != null && gear >= 0 && gear < model.ratios.length; }
}
