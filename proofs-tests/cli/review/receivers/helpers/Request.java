// SPDX-License-Identifier: Apache-2.0
// A builder whose generic base class reads it through self().
abstract class Builder<B extends Builder<B>> { Builder<?> defaults; int retries; abstract B self(); boolean isSet() { return self().retries >= 0 && self().defaults != this; } }
public class Request extends Builder<Request> {
  @Override Request self() { return this; }
  public boolean valid() { return isSet(); }
  public void retry(int n) { if (n >= 0) retries = n; }
  public void giveUp() { retries = -1; }
}
