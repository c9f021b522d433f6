// SPDX-License-Identifier: Apache-2.0
package post;

/** The method fails on a lambda of another package, which its class does not use. */
public class Router {
  public static int pace(Rule r) { return r == null ? 0 : 100 / r.days(); }
}
