// SPDX-License-Identifier: Apache-2.0
package extra;

public final class Triangle implements zoo.Shape {}
