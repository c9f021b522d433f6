public final class Request {
  private final String host;
  private final int port, retries;

  private Request(Builder b) {
    host = b.host;
    port = b.port;
    retries = b.retries;
  }

  public int port() { return port; }

  public Builder toBuilder() { return new Builder().host(host).port(port).retries(retries); }

  boolean valid() { return host != null && port > 0 && port < 65536 && retries >= 0; }

  public static final class Builder {
    private String host;
    private int port = 80, retries;

    public Builder host(String host) { this.host = host; return this; }

    public Builder port(int port) { this.port = port; return this; }

    public Builder retries(int retries) { this.retries = retries; return this; }

    /** @throws IllegalStateException if a setting is missing or out of range */
    public Request build() {
      if (host == null || port <= 0 || port >= 65536 || retries < 0) throw new IllegalStateException("incomplete");
      return new Request(this);
    }
  }
}
