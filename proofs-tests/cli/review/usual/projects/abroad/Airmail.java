// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Airmail implements Thin {}
