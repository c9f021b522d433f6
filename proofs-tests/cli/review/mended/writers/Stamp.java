// SPDX-License-Identifier: Apache-2.0
public class Stamp {
    int value = 1;
}
