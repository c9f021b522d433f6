// SPDX-License-Identifier: Apache-2.0
// JUnit-XML as CI servers read it: a test case for each property, and one for each inconclusive method. An open property
// and an inconclusive method are errors, so that nobody takes them for a pass; a property that was not reached is skipped.
#include <heapsum/findings/check.hpp>

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include "ci/junit_suite.hpp"

#include <heapsum/findings/built.hpp>

namespace heapsum::report {

namespace {

std::string defect_text(const CheckFindings& f, const Defect& d) {
  std::ostringstream text;
  write_text(f, d, text);
  return std::move(text).str();
}

JUnitCase junit_case(const CheckFindings& f, const Property& p) {
  const std::string kind(word(p.kind));
  const std::string name = fmt::format("{} at {} {}", kind, shown(p.where), p.where.text);
  switch (p.standing) {
    case Standing::pass: return {name};
    case Standing::open:
      return {name, JUnitCase::Status::error, "", "open: not every input was covered"};
    case Standing::not_reached: return {name, JUnitCase::Status::skipped, "", "not reached"};
    case Standing::fail: break;
  }
  if (p.is_excused) return {name, JUnitCase::Status::skipped, "", "it fails, and is excused"};
  const Defect* d = defect_of(f, p);
  return {name, JUnitCase::Status::failure, rule_id(p.kind), d == nullptr ? kind : d->call,
          d == nullptr ? kind : defect_text(f, *d)};
}

JUnitCase junit_case(const CheckFindings& f, const MethodCheck& m) {
  std::string text = fmt::format("{}\n", fmt::join(m.reasons, "\n"));
  for (const Defect& d : f.unconfirmed)
    if (d.entry == m.entry) text += defect_text(f, d);
  return {"verdict of " + m.entry, JUnitCase::Status::error, "inconclusive",
          m.entry + " is inconclusive", text};
}

}  // namespace

void write_junit_xml(const CheckFindings& f, std::ostream& out) {
  JUnitSuite suite{JUnitSuite::Of::properties, "heapsum check " + f.file, f.file, f.seconds};
  for (const Property& p : f.properties) suite.cases.push_back(junit_case(f, p));
  for (const MethodCheck& m : f.methods) {
    if (m.gate() == Verdict::inconclusive) suite.cases.push_back(junit_case(f, m));
    if (is_built(m) && m.gate() == Verdict::within_bounds)
      suite.cases.push_back({m.entry + " is safe within bounds"});
    for (const std::string& reason : m.reasons)
      suite.output += fmt::format("{}: {}\n", m.entry, reason);
  }
  write_junit_xml(suite, out);
}

}  // namespace heapsum::report
