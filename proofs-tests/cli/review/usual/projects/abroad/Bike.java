// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Bike extends post.Van {
  @Override protected int load() { return 0; }
}
