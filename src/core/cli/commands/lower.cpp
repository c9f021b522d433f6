// SPDX-License-Identifier: Apache-2.0
// heapsum lower: print the Javalite that a Java method is.
#include <heapsum/cli/commands/lower.hpp>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/syntax/print.hpp>

#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/output_kinds.hpp>
#include <heapsum/cli/outputs.hpp>

namespace heapsum::cli {

int run_lower(const options::Lower& options) {
  if (!programs::is_java(options.what.program))
    return complain(fmt::format("heapsum: error: {} is not a Java program\n  hint: give a "
                                ".class or .java file, or the name of a class\n",
                                options.what.program),
                    kUsage);
  const auto target = programs::read(options.what, 0);
  if (!target) return complain(target.error(), kBadInput);
  const auto opened = open_output(options.output, {options.what.program}, lowered_output());
  if (!opened) return complain(opened.error(), kUsage);
  Output& out = *opened.value();
  if (options.list_unsupported) {
    for (const std::string& line : target.value().front_end()->unsupported_code())
      out.stream() << line << '\n';
  } else {
    out.stream() << syntax::print(target.value().program);
  }
  return out.finish() ? kDone : kUsage;
}

}  // namespace heapsum::cli
