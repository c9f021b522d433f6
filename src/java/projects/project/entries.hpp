// SPDX-License-Identifier: Apache-2.0
// The methods of a Java file to start in.
#pragma once

#include <string>
#include <vector>

#include <heapsum/projects/project.hpp>

namespace heapsum::programs {

/// Adds the methods of the subject's class. Those that need an object where there can be none are left out.
void add_declared(JavaSubject& java, Entries& into);
/// The same for the other classes of its file. A program with symbolic values starts in its main, and nowhere else.
void add_declared_of_file(JavaSubject& java, Entries& into);
/// Adds nothing unless the class extends another one of the program.
void add_constructors_of_heir(JavaSubject& java, Entries& into);
void add_hidden(const std::vector<JavaSubject::Hidden>& methods, Entries& into);
/// Adds the methods behind returned objects. One without a contract is left out if JML may limit its inputs.
void add_returned(JavaSubject& java, const std::vector<JavaSubject::Hidden>& methods,
                  Entries& into);
/// Adds each method once more for the subclasses on whose objects it may behave differently.
void add_inherited(JavaSubject& java, Entries& into);

}  // namespace heapsum::programs
