// SPDX-License-Identifier: Apache-2.0
#include "junit_suite.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <heapsum/report/escape.hpp>

namespace heapsum::report {

namespace {

std::string system_out(const std::string& text) {
  return text.empty() ? "" : fmt::format("<system-out>{}</system-out>", xml_escaped(text));
}

std::string status_element(const JUnitCase& one) {
  std::string tag;
  switch (one.status) {
    case JUnitCase::Status::passed: return system_out(one.text);
    case JUnitCase::Status::failure: tag = "failure"; break;
    case JUnitCase::Status::error: tag = "error"; break;
    case JUnitCase::Status::skipped: tag = "skipped"; break;
  }
  if (one.type.empty()) return fmt::format(R"(<{} message="{}"/>)", tag, xml_escaped(one.message));
  return fmt::format(R"(<{0} type="{1}" message="{2}">{3}</{0}>)", tag, one.type,
                     xml_escaped(one.message), xml_escaped(one.text));
}

}  // namespace

void write_junit_xml(const JUnitSuite& suite, std::ostream& out) {
  const auto count = [&](JUnitCase::Status status) {
    return std::ranges::count(suite.cases, status, &JUnitCase::status);
  };
  const bool has_properties = suite.of == JUnitSuite::Of::properties;
  out << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
  fmt::print(out, R"(  <testsuite name="{}" tests="{}" failures="{}" errors="{}" )",
             xml_escaped(suite.name), suite.cases.size(), count(JUnitCase::Status::failure),
             count(JUnitCase::Status::error));
  if (has_properties) fmt::print(out, R"(skipped="{}" )", count(JUnitCase::Status::skipped));
  fmt::print(out, "time=\"{:.3f}\">\n", suite.seconds);
  for (const JUnitCase& one : suite.cases) {
    fmt::print(out, R"(    <testcase classname="{}" name="{}")", xml_escaped(suite.class_name),
               xml_escaped(one.name));
    const std::string status = status_element(one);
    out << (status.empty() && has_properties ? "/>\n" : ">" + status + "</testcase>\n");
  }
  if (!suite.output.empty()) out << "    " << system_out(suite.output) << '\n';
  out << "  </testsuite>\n</testsuites>\n";
}

}  // namespace heapsum::report
