// SPDX-License-Identifier: Apache-2.0
package zoo;

public interface Swims {}
