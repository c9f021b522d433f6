// SPDX-License-Identifier: Apache-2.0
public class Cell {
    int value = 1;
}
