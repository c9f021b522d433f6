// SPDX-License-Identifier: Apache-2.0
public class Link {
  Link next;
  public void detach() { next = null; }
}
