// SPDX-License-Identifier: Apache-2.0
package java.nio.charset;

/** The character sets of texts/locales.txt, by their names. */
class Charset_Names {
  public static Charset forName(String name) {
    if (name == null) throw new IllegalArgumentException("Null charset name");
    if (name.equals("UTF-8") || name.equals("utf-8") || name.equals("UTF8")) return StandardCharsets.UTF_8;
    if (name.equals("US-ASCII") || name.equals("ASCII")) return StandardCharsets.US_ASCII;
    if (name.equals("UTF-16")) return StandardCharsets.UTF_16;
    if (name.equals("UTF-16BE")) return StandardCharsets.UTF_16BE;
    if (name.equals("UTF-16LE")) return StandardCharsets.UTF_16LE;
    return name.equals("ISO-8859-1") ? StandardCharsets.ISO_8859_1 : (Charset) other();
  }

  public final String name() {
    Object set = this;
    if (set == StandardCharsets.UTF_8) return "UTF-8";
    if (set == StandardCharsets.UTF_16) return "UTF-16";
    if (set == StandardCharsets.UTF_16BE) return "UTF-16BE";
    if (set == StandardCharsets.UTF_16LE) return "UTF-16LE";
    return set == StandardCharsets.US_ASCII ? "US-ASCII" : set == StandardCharsets.ISO_8859_1 ? "ISO-8859-1" : (String) other();
  }

  private static native Object other();
}
