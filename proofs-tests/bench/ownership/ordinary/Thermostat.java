public class Thermostat {
  private int low = 18, high = 22;

  public final class Knob {
    public void warmer() { if (high < 30) high++; }

    public void cooler() { if (high > low) high--; }
  }

  public Knob knob() { return new Knob(); }

  public void setLow(int degrees) {
    if (degrees < 5 || degrees > high) throw new IllegalArgumentException();
    low = degrees;
  }

  boolean valid() { return 5 <= low && low <= high && high <= 30; }
}
