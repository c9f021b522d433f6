// SPDX-License-Identifier: Apache-2.0
// JUnit-XML as CI servers read it: a test case for each property, and one for each inconclusive method. An open property
// and an inconclusive method are errors, so that nobody takes them for a pass; a property that was not reached is skipped.
#include <heapsum/report/check.hpp>

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/escape.hpp>

namespace heapsum::report {

namespace {

std::string defect_text(const CheckFindings& f, const Defect& d) {
  std::ostringstream text;
  write_text(f, d, text);
  return std::move(text).str();
}

bool is_inconclusive(const MethodCheck& m) { return m.verdict == Verdict::inconclusive; }

void write_case(const CheckFindings& f, const Property& p, std::ostream& out) {
  fmt::print(out, "    <testcase classname=\"{}\" name=\"{} at {} {}\"", xml_escaped(f.file),
             word(p.kind), xml_escaped(shown(p.where)), xml_escaped(p.where.text));
  switch (p.standing) {
    case Standing::pass: out << "/>\n"; return;
    case Standing::open: out << "><error message=\"open: not every input was covered\"/>"; break;
    case Standing::not_reached: out << "><skipped message=\"not reached\"/>"; break;
    case Standing::fail: {
      const Defect* d = defect_of(f, p);
      const std::string kind(word(p.kind));
      fmt::print(out, "><failure type=\"{}\" message=\"{}\">{}</failure>", rule_id(p.kind),
                 xml_escaped(d == nullptr ? kind : d->call),
                 xml_escaped(d == nullptr ? kind : defect_text(f, *d)));
      break;
    }
  }
  out << "</testcase>\n";
}

void write_case(const CheckFindings& f, const MethodCheck& m, std::ostream& out) {
  std::string text = fmt::format("{}\n", fmt::join(m.reasons, "\n"));
  for (const Defect& d : f.unconfirmed)
    if (d.entry == m.entry) text += defect_text(f, d);
  fmt::print(out,
             "    <testcase classname=\"{}\" name=\"verdict of {}\"><error type=\"inconclusive\" "
             "message=\"{} is inconclusive\">{}</error></testcase>\n",
             xml_escaped(f.file), xml_escaped(m.entry), xml_escaped(m.entry), xml_escaped(text));
}

/// Why not everything was looked at, as what the suite printed.
void write_reasons(const CheckFindings& f, std::ostream& out) {
  std::string text;
  for (const MethodCheck& m : f.methods)
    for (const std::string& reason : m.reasons) text += fmt::format("{}: {}\n", m.entry, reason);
  if (!text.empty()) fmt::print(out, "    <system-out>{}</system-out>\n", xml_escaped(text));
}

}  // namespace

void write_junit_xml(const CheckFindings& f, std::ostream& out) {
  const auto count = [&](Standing s) {
    return std::ranges::count_if(f.properties, [&](const Property& p) { return p.standing == s; });
  };
  const auto inconclusive = std::ranges::count_if(f.methods, is_inconclusive);
  fmt::print(out,
             "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n"
             "  <testsuite name=\"heapsum check {}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" "
             "skipped=\"{}\" time=\"{:.3f}\">\n",
             xml_escaped(f.file), std::ssize(f.properties) + inconclusive, count(Standing::fail),
             count(Standing::open) + inconclusive, count(Standing::not_reached), f.seconds);
  for (const Property& p : f.properties) write_case(f, p, out);
  for (const MethodCheck& m : f.methods)
    if (is_inconclusive(m)) write_case(f, m, out);
  write_reasons(f, out);
  out << "  </testsuite>\n</testsuites>\n";
}

}  // namespace heapsum::report
