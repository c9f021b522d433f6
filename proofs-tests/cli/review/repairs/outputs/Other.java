// SPDX-License-Identifier: Apache-2.0
// A source that no output may replace.
class Other {}
