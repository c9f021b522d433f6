public class Rgb {
  private final int[] channels = new int[3];

  public Rgb() {}

  public Rgb(Rgb other) {
    if (other == null) throw new IllegalArgumentException();
    System.arraycopy(other.channels, 0, channels, 0, 3);
  }

  public void set(int channel, int value) {
    if (channel < 0 || channel > 2 || value < 0 || value > 255) throw new IllegalArgumentException();
    channels[channel] = value;
  }

  public int[] channels() { return channels.clone(); }

  public void invert() {
    for (int i = 0; i < 3; i++) channels[i] = 255 - channels[i];
  }

  boolean valid() {
    if (channels == null || channels.length != 3) return false;
    for (int c : channels) if (c < 0 || c > 255) return false;
    return true;
  }
}
