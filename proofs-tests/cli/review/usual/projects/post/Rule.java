// SPDX-License-Identifier: Apache-2.0
package post;

public interface Rule {
  int days();
}
