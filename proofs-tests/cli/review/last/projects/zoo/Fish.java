// SPDX-License-Identifier: Apache-2.0
package zoo;

public class Fish extends Animal implements Swims {}
