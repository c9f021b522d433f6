// SPDX-License-Identifier: Apache-2.0
package extra;

public class Shark extends zoo.Fish implements zoo.Bites {}
