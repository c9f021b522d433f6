// SPDX-License-Identifier: Apache-2.0
package extra;

public class Duck extends zoo.Animal implements zoo.Swims, zoo.Flies {}
