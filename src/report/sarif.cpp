// SPDX-License-Identifier: Apache-2.0
// SARIF 2.1.0: a result for each defect. A fingerprint is made of kind, file, method and expression, so that it
// outlives a change of lines and edits of other methods.
#include <heapsum/report/check.hpp>

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "grounds/grounds.hpp"
#include "json/json_parts.hpp"

namespace heapsum::report {

namespace {

using nlohmann::json;

/// A reference to the file as RFC 3986 has it: bytes that a path may not have there are %XX.
std::string uri(const std::string& file) {
  constexpr std::string_view kKept =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/";
  std::string text;
  for (const char c : file)
    text += kKept.find(c) != std::string_view::npos
                ? std::string{c}
                : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return file.starts_with('/') ? "file://" + text : text;
}

/// Braces in a message would be placeholders [SARIF 3.11.5].
json message(std::string_view text) {
  std::string doubled;
  for (const char c : text) doubled.append(c == '{' || c == '}' ? 2 : 1, c);
  return {{"text", doubled}};
}

class Log {
 public:
  explicit Log(const CheckFindings& f) : f_(f) {}

  json document() {
    json results = json::array();
    for (const auto* all : {&f_.defects, &f_.unconfirmed})
      for (const Defect& d : *all) results.push_back(result(d));
    json rules = json::array();
    for (const auto& [text, kind] : kinds_)
      rules.push_back({{"id", rule_id(kind)}, {"shortDescription", {{"text", text}}}});
    json driver = {{"name", "heapsum"}, {"version", f_.tool_version}, {"rules", rules}};
    json run = {{"tool", {{"driver", driver}}},
                {"columnKind", "unicodeCodePoints"},
                {"results", results},
                {"properties", {{"assumptions", to_json(f_.grounds)}}},
                {"invocations", json::array({invocation()})}};
    return {{"$schema",
             "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/"
             "sarif-schema-2.1.0.json"},
            {"version", "2.1.0"},
            {"runs", json::array({run})}};
  }

 private:
  /// Empty for a file that was not found, such as a library's.
  std::string path_of(const PlaceInSource& where) const {
    const auto source = f_.sources.find(where.file);
    if (source != f_.sources.end()) return source->second.in_repository;
    return where.file.empty() ? f_.file : std::string();
  }

  static json location(const std::string& path, const PlaceInSource& where) {
    json region = {{"startLine", std::max(where.line, 1U)}};
    if (where.column > 0) region["startColumn"] = where.column;
    return {{"physicalLocation", {{"artifactLocation", {{"uri", uri(path)}}}, {"region", region}}}};
  }

  /// Equal subjects are numbered.
  std::string fingerprint(const std::string& subject) {
    return hash_of(fmt::format("{}|{}", subject, seen_[subject]++));
  }

  /// The fingerprint of earlier releases, which numbered all properties with the same expression.
  std::string property_fingerprint(const Defect& d) const {
    const auto before = std::ranges::count_if(f_.properties, [&](const Property& p) {
      return p.kind == d.kind && p.where.file == d.where.file && p.where.text == d.where.text &&
             std::tie(p.where.line, p.where.column) < std::tie(d.where.line, d.where.column);
    });
    return hash_of(fmt::format("{}|{}|{}|{}", rule_id(d.kind), d.where.file, d.where.text, before));
  }

  static std::string kind_of(const Defect& d) {
    return d.is_endless_loop() ? title(d) : std::string(word(d.kind));
  }

  static std::string summary(const Defect& d) {
    std::string text = fmt::format("{} in {}. ", title(d), d.where.text);
    text += d.java.empty() ? fmt::format("Counterexample: {}.", d.call)
                           : fmt::format("To reproduce it: {}", fmt::join(d.java, " "));
    if (!d.made_by.empty())
      text += fmt::format(" It is reached by {}.", fmt::join(d.made_by, "; "));
    if (!d.why_no_jvm.empty()) text += fmt::format(" It was not run on a JVM: {}.", d.why_no_jvm);
    return d.unconfirmed.empty() ? text : fmt::format("Unconfirmed, {}: {}", d.unconfirmed, text);
  }

  json result(const Defect& d) {
    kinds_.emplace(kind_of(d), d.kind);
    const std::string found = path_of(d.where);
    const std::string& path = found.empty() ? d.where.file : found;
    const std::string subject =
        fmt::format("{}|{}|{}|{}", rule_id(d.kind), path, d.entry, d.where.text);
    json all = {
        {"ruleId", rule_id(d.kind)},
        {"kind", d.unconfirmed.empty() ? "fail" : "review"},
        {"level", d.unconfirmed.empty() ? "error" : "none"},
        {"message", message(summary(d))},
        {"locations", json::array({location(path, d.where)})},
        {"partialFingerprints",
         {{"property/v1", property_fingerprint(d)}, {"defect/v1", fingerprint(subject)}}},
        {"codeFlows", json::array({{{"threadFlows", json::array({{{"locations", flow(d)}}})}}})}};
    if (d.label) all["properties"] = {{"label", word(*d.label)}};
    if (d.fingerprint.empty()) return all;
    all["partialFingerprints"] = {{"finding/v1", d.fingerprint}};
    if (d.label != Label::bug) all["level"] = "warning";
    return all;
  }

  /// Steps in files that were not found are left out; the last one names where a library throws.
  json flow(const Defect& d) const {
    json steps = json::array();
    const auto add = [&](const PlaceInSource& where, const std::string& text) {
      const std::string path = path_of(where);
      json at = path.empty() ? json::object() : location(path, where);
      at["message"] = message(text);
      steps.push_back({{"location", std::move(at)}});
    };
    for (const Decision& step : d.decisions)
      if (!path_of(step.where).empty()) add(step.where, sentence(step));
    const std::string thrown = d.thrown_at ? ", thrown at " + shown(*d.thrown_at) : std::string();
    add(d.where, fmt::format("{}: {}{}", kind_of(d), d.where.text, thrown));
    return steps;
  }

  json invocation() const {
    json notes = json::array();
    for (const MethodCheck& m : f_.methods)
      for (const std::string& reason : m.reasons)
        notes.push_back({{"level", m.verdict == Verdict::inconclusive ? "warning" : "note"},
                         {"message", message(m.entry + ": " + reason)}});
    return {{"executionSuccessful", true}, {"toolExecutionNotifications", std::move(notes)}};
  }

  const CheckFindings& f_;
  std::map<std::string, OutcomeKind> kinds_{};  // by their words
  std::map<std::string, int> seen_{};
};

}  // namespace

void write_sarif(const CheckFindings& findings, std::ostream& out) {
  out << text_of(Log(findings).document(), 2) << '\n';
}

}  // namespace heapsum::report
