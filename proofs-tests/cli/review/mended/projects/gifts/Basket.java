// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Basket extends java.util.ArrayList<String> implements shop.Bag {}
