// SPDX-License-Identifier: Apache-2.0
// SARIF 2.1.0: a result for each defect. A fingerprint is made of kind, file, method and expression, so that it
// outlives a change of lines and edits of other methods.
#include <heapsum/findings/check.hpp>

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ci/sarif_log.hpp"

namespace heapsum::report {

namespace {

class Log {
 public:
  explicit Log(const CheckFindings& f) : f_(f) {}

  SarifLog document() {
    SarifLog log{.tool_version = f_.tool_version, .grounds = f_.grounds, .has_columns = true};
    for (const auto* all : {&f_.defects, &f_.unconfirmed})
      for (const Defect& d : *all) log.results.push_back(result(d));
    for (const auto& [text, rule] : kinds_) log.rules.push_back({rule, text});
    for (const MethodCheck& m : f_.methods)
      for (const std::string& reason : m.reasons)
        log.notes.push_back({m.entry, reason, m.gate() == Verdict::inconclusive});
    return log;
  }

 private:
  /// Empty for a file that was not found, such as a library's.
  std::string path_of(const PlaceInSource& where) const {
    const auto source = f_.sources.find(where.file);
    if (source != f_.sources.end()) return source->second.in_repository;
    return where.file.empty() ? f_.file : std::string();
  }

  /// Equal subjects are numbered.
  std::string fingerprint(const std::string& subject) {
    return hash_of(fmt::format("{}|{}", subject, seen_[subject]++));
  }

  /// An overflow inside the JDK is known by its line there.
  static const PlaceInSource& keyed(const Defect& d) {
    return d.thrown_at && d.cause && d.cause->thrown.empty() ? *d.thrown_at : d.where;
  }

  static std::string kind_of(const Defect& d) {
    return d.is_endless_loop() || d.is_of_law() ? title(d) : std::string(word(d.kind));
  }

  static std::string summary(const Defect& d) {
    std::string text = fmt::format("{} in {}. ", title(d), d.where.text);
    if (d.is_of_law())
      text = fmt::format("Broken law: {}{}{}. ", d.where.text, d.values.empty() ? "" : "; ",
                         fmt::join(d.values, "; "));
    text += d.scenario.statements.empty()
                ? fmt::format("Counterexample: {}.", d.call)
                : fmt::format("To reproduce it: {}", fmt::join(d.scenario.statements, " "));
    if (!d.made_by.empty())
      text += fmt::format(" It is reached by {}.", fmt::join(d.made_by, "; "));
    if (!d.why_no_jvm.empty()) text += fmt::format(" It was not run on a JVM: {}.", d.why_no_jvm);
    return d.unconfirmed.empty() ? text : fmt::format("Unconfirmed, {}: {}", d.unconfirmed, text);
  }

  SarifLog::Finding result(const Defect& d) {
    const std::string rule = d.is_of_law() ? d.cause->law + "-law" : rule_id(d.kind);
    kinds_.emplace(kind_of(d), rule);
    const auto path_or_file = [&](const PlaceInSource& where) {
      return path_of(where).empty() ? where.file : path_of(where);
    };
    const std::string path = path_or_file(d.where);
    const std::string subject = fmt::format("{}|{}|{}|{}", rule_id(d.kind), path_or_file(keyed(d)),
                                            d.entry, keyed(d).stable_text());
    SarifLog::Finding all{.rule = rule,
                          .kind = d.unconfirmed.empty() ? "fail" : "review",
                          .level = d.unconfirmed.empty() ? "error" : "none",
                          .message = summary(d),
                          .at = {{path, d.where.line, d.where.column}},
                          .fingerprints = {{"defect/v1", fingerprint(subject)}},
                          .flow = flow(d),
                          .label = d.label ? word(*d.label) : ""};
    if (d.is_warning) all.level = "warning";
    if (d.fingerprint.empty()) return all;
    // A finding of scan is known by its own fingerprint alone.
    if (f_.properties.empty()) all.fingerprints.clear();
    all.fingerprints.emplace("finding/v1", d.fingerprint);
    return all;
  }

  /// Steps in files that were not found are left out; the last one names where a library throws.
  std::vector<SarifLog::Step> flow(const Defect& d) const {
    std::vector<SarifLog::Step> steps;
    const auto add = [&](const PlaceInSource& where, const std::string& text) {
      const std::string path = path_of(where);
      steps.push_back({{path.empty() ? where.file : path, where.line, where.column}, text});
    };
    for (const Decision& step : d.decisions)
      if (!path_of(step.where).empty()) add(step.where, sentence(step));
    const std::string thrown = d.thrown_at ? ", thrown at " + shown(*d.thrown_at) : std::string();
    add(d.where, fmt::format("{}: {}{}", kind_of(d), d.where.text, thrown));
    return steps;
  }

  const CheckFindings& f_;
  std::map<std::string, std::string> kinds_{};  // rules, by their words
  std::map<std::string, int> seen_{};
};

}  // namespace

void write_sarif(const CheckFindings& findings, std::ostream& out) {
  write_sarif(Log(findings).document(), out);
}

}  // namespace heapsum::report
