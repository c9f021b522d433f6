// SPDX-License-Identifier: Apache-2.0
package post;

public abstract class Van {
  public final int trips() { return 100 / load(); }
  protected int load() { return 10; }
}
