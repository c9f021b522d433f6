// SPDX-License-Identifier: Apache-2.0
import java.nio.ByteBuffer;

/** The array leaves inside a buffer. */
public class Header {
  private final byte[] bytes = {1, 0};

  public ByteBuffer buffer() { return ByteBuffer.wrap(bytes); }

  public boolean repOK() { return bytes != null && bytes.length == 2 && bytes[0] == 1; }
}
