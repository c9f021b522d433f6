// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Sample extends shop.Item implements shop.Special {}
