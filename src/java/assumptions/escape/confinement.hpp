// SPDX-License-Identifier: Apache-2.0
// Finds the lambdas and function objects that no caller can get, so that they are not entries.
//
// In the points-to graph, the JDK may return whatever it was ever given. This analysis follows one function forwards instead,
// with the streams, comparators and sorted collections that wrap it. Each use that it does not know may hand the function out.
#pragma once

#include <heapsum/assumptions/facts.hpp>

#include "points_to.hpp"

namespace heapsum::assumptions {

/// The class only implements Comparator or interfaces of java.util.function.
bool is_function_class(const Klass& k);

/// Takes the site of a lambda or of an object of an own class.
bool is_confined(OwnCode& code, const Site& site);
/// Callers get the function only inside wrappers of the JDK, through the members that this adds.
bool leaves_only_wrapped(OwnCode& code, const Site& site, std::vector<Exit>& exits);

}  // namespace heapsum::assumptions
