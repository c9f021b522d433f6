// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

/** An object that only has cells and marks. */
final class Owner {}
