// SPDX-License-Identifier: Apache-2.0
#include "formats.hpp"

#include <heapsum/options/reports.hpp>

namespace heapsum::options {

namespace {

const std::map<std::string, InputFormat> kInputFormats{{"text", InputFormat::text},
                                                       {"json", InputFormat::json},
                                                       {"dot", InputFormat::dot},
                                                       {"junit", InputFormat::junit_four},
                                                       {"junit5", InputFormat::junit_five}};

}  // namespace

void add_input_format(CLI::App& command, InputFormat& into, const std::string& called) {
  const std::string help = fmt::format(
      "Write the result in this format (default text)\njson: one heap per line, as run --heap "
      "reads it\n"
      "junit, junit5: Java tests that build the inputs and call {}",
      called);
  add_choice(command, "--format", into, kInputFormats, help.c_str());
}

void add_tests_output(CLI::App& command, std::string& into) {
  add_text(
      command, "-o,--output", into,
      "Write to FILE instead of standard output, or write tests into DIR (default heapsum-tests)",
      "FILE|DIR");
  watch_extension(command, kInputFormats);
}

void check_input_format(InputFormat format, const programs::Wanted& what) {
  if (is_tests(format) && !programs::is_java(what.program))
    throw CLI::ValidationError("--format: JUnit tests need a Java program");
}

}  // namespace heapsum::options
