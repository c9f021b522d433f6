// SPDX-License-Identifier: Apache-2.0
// A wrapper whose constructor adopts another wrapper.
class Stream { Wrapper wrapper; }
public class Wrapper extends Stream {
  private Stream inner;
  public Wrapper(Wrapper w) { if (w != null && w.inner != w) { w.wrapper = this; inner = w; } }
  public boolean valid() { return inner == null || inner.wrapper == this; }
}
