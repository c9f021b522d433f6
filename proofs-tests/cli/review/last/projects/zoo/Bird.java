// SPDX-License-Identifier: Apache-2.0
package zoo;

public class Bird extends Animal implements Flies {}
