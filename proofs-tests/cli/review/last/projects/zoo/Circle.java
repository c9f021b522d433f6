// SPDX-License-Identifier: Apache-2.0
package zoo;

public final class Circle implements Shape { public int radius; }
