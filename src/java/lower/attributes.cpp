// SPDX-License-Identifier: Apache-2.0
#include "attributes.hpp"

#include <string>

#include "program/names.hpp"

namespace heapsum::lower {

syntax::Program with_attributes(syntax::Program program) {
  program.origin = syntax::Program::Origin::class_files;
  program.independent_iterations = kIndependentIterations;
  const auto file_of = [&](const syntax::Method& m) {
    return program.source.file_at(program[m.body].where.begin);
  };
  const std::string home = file_of(program[program.entry]);
  for (syntax::Method& m : program.methods) {
    m.is_library = file_of(m) != home;
    for (const std::string& name : m.local_names)
      if (is_temporary_name(name)) program.temporaries.insert(name);
  }
  return program;
}

}  // namespace heapsum::lower
