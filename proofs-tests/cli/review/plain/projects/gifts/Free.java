// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Free extends Nothing implements shop.Plan {}
