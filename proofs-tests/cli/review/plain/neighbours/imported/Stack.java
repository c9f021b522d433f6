// SPDX-License-Identifier: Apache-2.0
public class Stack {
  Unfinished top;
}
