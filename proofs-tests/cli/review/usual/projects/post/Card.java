// SPDX-License-Identifier: Apache-2.0
package post;

public final class Card implements Sized {}
