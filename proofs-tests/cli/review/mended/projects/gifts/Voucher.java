// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Voucher implements shop.Card {}
