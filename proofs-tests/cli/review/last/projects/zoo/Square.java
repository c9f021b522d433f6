// SPDX-License-Identifier: Apache-2.0
package zoo;

public final class Square implements Shape { public int side; }
