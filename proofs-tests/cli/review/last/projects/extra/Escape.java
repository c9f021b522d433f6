// SPDX-License-Identifier: Apache-2.0
package extra;

public class Escape extends zoo.Problem {}
