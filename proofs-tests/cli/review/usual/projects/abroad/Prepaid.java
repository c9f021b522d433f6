// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Prepaid extends post.Letter {
  @Override public int stamps() { return 0; }
}
