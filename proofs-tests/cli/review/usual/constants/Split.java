// SPDX-License-Identifier: Apache-2.0
public interface Split {
  int share();
}
