public final class Version implements Comparable<Version> {
  public static final Version FIRST = new Version(0, 1);
  private final int major, minor;

  private Version(int major, int minor) {
    this.major = major;
    this.minor = minor;
  }

  public static Version of(int major, int minor) {
    if (major < 0 || minor < 0) throw new IllegalArgumentException();
    return new Version(major, minor);
  }

  public Version nextMinor() { return minor == Integer.MAX_VALUE ? this : new Version(major, minor + 1); }

  @Override
  public int compareTo(Version other) {
    java.util.Objects.requireNonNull(other);
    return major != other.major ? Integer.compare(major, other.major) : Integer.compare(minor, other.minor);
  }

  boolean valid() { return major >= 0 && minor >= 0; }
}
