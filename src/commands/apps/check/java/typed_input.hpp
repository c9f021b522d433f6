// SPDX-License-Identifier: Apache-2.0
// A path often says nothing about the class of an element, and the simplest input then puts any object there, such as `this`.
// A counterexample should be Java that the user could write.
#pragma once

#include <heapsum/guard/oracle.hpp>
#include <heapsum/java/view.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::check {

/// Restricts a path with deferred sets so that the contents of the JDK's collections fit the type arguments of their fields and
/// parameters, as far as the path allows. The result has an input if the path has one.
semantics::Config with_typed_contents(const java::JavaView& view, guard::Oracle& solver,
                                      semantics::Config path);

}  // namespace heapsum::check
