// SPDX-License-Identifier: Apache-2.0
package extra;

public final class Diets { public static final zoo.Food FASTING = () -> 0; }
