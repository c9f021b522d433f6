// SPDX-License-Identifier: Apache-2.0
// Decides laws on symbolic objects: `check` runs generated methods, and its findings are restated for the classes of the user.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include <heapsum/apps/check/generated.hpp>
#include <heapsum/apps/check/sources.hpp>
#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/java/junit.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/verdict/findings.hpp>

#include "laws.hpp"

namespace heapsum::scan {

namespace {

using report::Verdict;

constexpr const char* kProofClass = "HeapsumLaws";
constexpr int kPartForCalls = 4;                // of the limits
constexpr task::Work kWorkOfCalls = 1'500'000;  // for each law, and for at most kLawsWithWork
constexpr std::size_t kLawsWithWork = 8;
constexpr const char* kOtherFailure =
    "on some objects, an assertion fails or the stack overflows before the law is decided";
constexpr const char* kUncheckedParts =
    "not checked: objects with a null part, or with parts that they share otherwise";
constexpr const char* kOnlyWithCache =
    "it fails only in a state for which no calls were found, and hashCode has a cache; "
    "--assume-method can say what that holds";

std::string proof_class(const drivers::LawProof& proof) {
  return proof.of.owner.substr(0, proof.of.owner.rfind('/') + 1) + kProofClass;
}

std::string row_name(const drivers::LawProof& proof) {
  return fmt::format("{}.{} ({} law{}{})", classfile::java_name(proof.of.owner), proof.of.member(),
                     name_of(proof.of.law), proof.detail.empty() ? "" : ", ", proof.detail);
}

bool breaks_law(const report::Defect& d) {
  return d.kind == report::OutcomeKind::assertion_failure &&
         d.where.file.ends_with(kProofClass + std::string(".java"));
}

/// Restates a counterexample on symbolic objects without the generated method that states the law.
void call_it_a_law(report::Defect& d) {
  d.label = report::Label::unreached_state;
  d.label_reason = "no calls were found that build these objects";
  d.call.erase(0, d.call.find('('));
  d.call.insert(0, "the law ");
  d.decisions.clear();
}

class LawCheck {
 public:
  LawCheck(const programs::Project& project, check::Settings settings)
      : project_(project), settings_(std::move(settings)), collection_(project) {
    callers::Api api(project.class_path(), project.classes(), callers::Access::package,
                     project.all_classes());
    const programs::Selection selection(project.wanted());
    for (const std::string& name : project.classes())
      for (const drivers::LawCase& law : drivers::law_cases(api, name, selection))
        std::ranges::move(drivers::proofs_of(api, law), std::back_inserter(proofs_));
  }

  Result<report::CheckFindings, std::string> run(const std::set<std::string>& baseline,
                                                 cluster::Job* job) && {
    baseline_ = &baseline;
    if (std::string wrong = explore(job); !wrong.empty()) return Failure{std::move(wrong)};
    search_calls();
    std::vector<verdict::Table> tables;
    tables.reserve(proofs_.size());
    for (std::size_t n = 0; n < proofs_.size(); ++n) tables.push_back(restated(n));
    excuse_defects(tables);
    for (const programs::LeftOut& part : project_.unreadable())
      tables.push_back(verdict::unexplored(part.entry, part.why));
    if (proofs_.empty())
      tables.push_back(verdict::unexplored(
          project_.wanted().program,
          "no law of equals, order or aliasing applies to its accessible classes"));
    return finished(tables);
  }

 private:
  /// Each method has a line of its own, so that each has its own defect. An exception refuses the objects, and breaks no law.
  [[nodiscard]] std::vector<std::string> write_sources(const std::string& folder) const {
    std::map<std::string, std::string> bodies;
    for (std::size_t n = 0; n < proofs_.size(); ++n)
      if (const drivers::LawProof& proof = proofs_[n]; proof.obstacle.empty())
        bodies[proof_class(proof)] += fmt::format(
            "static void law{}({}) {{ try {{ {} }} catch ({} broken) {{ assert false; }} catch "
            "(java.lang.Exception refused) {{}} }}\n",
            n, proof.parameters, proof.body, drivers::kBrokenLaw);
    std::vector<std::string> files;
    for (const auto& [name, body] : bodies)
      write_file(files.emplace_back(fmt::format("{}/{}.java", folder, name)),
                 fmt::format("{}final class {} {{ private {}() {{}}\n{}}}\n",
                             java::package_lines(name), kProofClass, kProofClass, body));
    return files;
  }

  std::string explore(cluster::Job* job) {
    const cage::Scratch sources = cage::temporary_folder(), laws = cage::temporary_folder(),
                        classes = cage::temporary_folder();
    const jvm::Compilation what{.home = project_.place().home,
                                .sources = write_sources(sources.path()),
                                .class_path = project_.place().class_path + ":" + laws.path(),
                                .into = classes.path(),
                                .options = {"-g", "-implicit:none"},
                                .notes = jvm::Notes::dropped};
    if (what.sources.empty() && job != nullptr && !job->is_helper())
      job->decline("there is no law to explore");
    if (what.sources.empty()) return {};
    const Budget patience =
        settings_.how.budget.until(task::deadline_of(settings_.how.budget.timeout_seconds, begin_));
    trouble_ = drivers::compile_laws(what.home, laws.path(), patience);
    if (!trouble_.empty()) return {};
    if (const cage::RunEnd end = jvm::compile(what, patience); !end.is_success()) {
      const std::size_t error = std::min(end.output.find("error: "), end.output.size());
      trouble_ = fmt::format("javac did not compile the law: {} {}", cage::worded(end),
                             end.output.substr(error, end.output.find('\n', error) - error));
      return {};
    }
    check::Settings how = settings_;
    how.failing.reset();
    how.calls.reset();
    how.ignored.clear();
    how.on_defect = {};
    if (how.on_interim) how.on_interim = [this](const auto& found) { pass_on(found); };
    auto listed = programs::list_targets(
        check::beside_project(project_, classes.path(), what.class_path, {kProofClass}), "",
        how.how.budget.timeout_seconds);
    if (!listed) return listed.error();
    programs::TargetList list = std::move(listed).value();
    list.took = task::Clock::now() - begin_ +
                std::chrono::duration_cast<task::Clock::duration>(
                    std::chrono::duration<double>(how.how.budget.timeout_seconds / kPartForCalls));
    auto found = check::judged(list, how, {}, job);
    if (!found) return found.error();
    explored_ = std::move(found).value();
    return {};
  }

  /// Gives the counterexamples on symbolic objects to Settings::on_interim, each as the defect of its law.
  void pass_on(const report::CheckFindings& explored) const {
    for (report::Defect d : explored.defects) {
      const auto proof = std::ranges::find_if(proofs_, [&](const drivers::LawProof& one) {
        return d.entry.ends_with(fmt::format("{}.law{}", kProofClass, &one - proofs_.data()));
      });
      if (proof == proofs_.end() || proof->has_cache || !breaks_law(d)) continue;
      locate(d, proof->of, proof->detail);
      d.where.file = project_.source_of(proof->of.declared_in);
      d.entry = row_name(*proof);
      call_it_a_law(d);
      collection_.mark_known({&d}, *baseline_);
      d.is_warning = is_excused(d);
      report::CheckFindings found;
      found.sources = check::sources_in(project_, {d.where.file});
      found.defects.push_back(std::move(d));
      settings_.on_interim(found);
    }
  }

  [[nodiscard]] bool is_excused(const report::Defect& d) const {
    return d.is_known ||
           (settings_.failing &&
            !settings_.failing->contains(d.label.value_or(report::Label::unreached_state)));
  }

  void search_calls() {
    const bool is_proved =
        explored_.verdict <= Verdict::within_bounds && explored_.methods.size() == proofs_.size();
    if (is_proved || proofs_.empty() || settings_.trust != jvm::Trust::caged) return;
    Settings brief{.budget = settings_.how.budget,
                   .jobs = settings_.how.jobs,
                   .shown = {report::Label::broken_law}};
    brief.budget.timeout_seconds /= kPartForCalls;
    brief.budget.divide_work(kPartForCalls);
    const task::Work most = kWorkOfCalls * std::min(proofs_.size(), kLawsWithWork);
    brief.budget.max_work = std::min(most, brief.budget.work().value_or(most));
    brief.budget.work_share.reset();
    by_calls_ = scanned(project_, brief, task::Clock::now()).findings;
  }

  /// Returns the row of the generated method that states the law.
  [[nodiscard]] report::MethodCheck explored_row(std::size_t n) const {
    for (const report::MethodCheck& m : explored_.methods)
      if (m.entry.ends_with(fmt::format("{}.law{}", kProofClass, n))) return m;
    return verdict::unexplored({}, proofs_[n].obstacle.empty() ? trouble_ : proofs_[n].obstacle)
        .row();
  }

  /// Returns the calls that break the law with this source location.
  [[nodiscard]] std::optional<report::Defect> by_calls(const drivers::LawProof& proof,
                                                       const report::PlaceInSource& where) const {
    for (const report::ScanFinding& one : by_calls_)
      if (one.owner == proof.of.owner && one.defect.where.line == where.line &&
          one.defect.where.text == where.text) {
        report::Defect d = one.defect;
        d.condition = {"the input is this counterexample"};
        return d;
      }
    return {};
  }

  /// A law is the one obligation of its table, so a counterexample leaves nothing open.
  [[nodiscard]] verdict::Table restated(std::size_t n) const {
    const drivers::LawProof& proof = proofs_[n];
    verdict::Searched search{explored_row(n)};
    report::MethodCheck& row = search.row;
    const auto symbolic = std::ranges::find_if(explored_.defects, [&](const report::Defect& d) {
      return d.entry == row.entry && breaks_law(d);
    });
    const bool is_broken = symbolic != explored_.defects.end(),
               holds = row.verdict <= Verdict::within_bounds;
    row.entry = row_name(proof);
    row.unreached.clear();
    report::Defect d = is_broken ? *symbolic : report::Defect{};
    locate(d, proof.of, proof.detail);
    d.where.file = project_.source_of(proof.of.declared_in);
    std::optional<report::Defect> failure;
    if (is_broken || (settings_.admits_all_calls && !holds)) failure = by_calls(proof, d.where);
    if (!failure && is_broken && !proof.has_cache) call_it_a_law(failure.emplace(d));
    if (!is_broken && row.verdict == Verdict::violation) row.reasons.emplace_back(kOtherFailure);
    if (proof.has_parts && holds) row.reasons.emplace_back(kUncheckedParts);
    if (is_broken && !failure) {
      row.reasons.emplace_back(kOnlyWithCache);
      row.induction.reset();
    }
    verdict::Table table;
    for (const std::string& reason : row.reasons) table.add(verdict::Note{reason});
    if (failure) {
      failure->entry = row.entry;
      table.add(verdict::Confirmed{*std::move(failure)});
    } else {
      search.properties = {{{}, d.kind, d.where, true}};
      if (row.verdict != Verdict::safe) search.gaps = {{.is_accepted = holds}};
    }
    table.add(std::move(search));
    return table;
  }

  /// Several classes may inherit one defect, which has one fingerprint.
  void excuse_defects(std::vector<verdict::Table>& tables) const {
    std::map<verdict::FindingKey, const report::Defect*> first;
    std::vector<report::Defect*> all, distinct;
    for (verdict::Table& table : tables)
      std::ranges::copy(table.defects(), std::back_inserter(all));
    for (report::Defect* d : all)
      if (first.emplace(verdict::key_of(d->kind, d->where), d).second) distinct.push_back(d);
    collection_.mark_known(distinct, *baseline_);
    for (report::Defect* d : all) {
      const report::Defect& same = *first.at(verdict::key_of(d->kind, d->where));
      d->fingerprint = same.fingerprint;
      d->is_known = same.is_known;
      d->is_warning = is_excused(*d);
    }
  }

  report::CheckFindings finished(const std::vector<verdict::Table>& tables) {
    report::CheckFindings all = verdict::conclusion(tables);
    // Each law is a property of its own, even where two have one source location.
    all.properties.clear();
    for (const verdict::Table& table : tables)
      for (report::Property& p : table.properties()) {
        p.is_excused = !table.confirmed().empty() && table.confirmed().front().defect.is_warning;
        all.properties.push_back(std::move(p));
      }
    std::set<std::string> files;
    for (const report::Property& p : all.properties) files.insert(p.where.file);
    all.sources = check::sources_in(project_, files);
    all.grounds = std::move(explored_.grounds);
    all.tool_version = task::tool_version();
    all.solver_version = task::solver_version();
    all.file = project_.wanted().program;
    all.seconds = std::chrono::duration<double>(task::Clock::now() - begin_).count();
    return all;
  }

  const programs::Project& project_;
  const check::Settings settings_;
  const Collection collection_;
  const task::Clock::time_point begin_ = task::Clock::now();
  std::vector<drivers::LawProof> proofs_{};
  const std::set<std::string>* baseline_ = nullptr;
  std::string trouble_{};
  report::CheckFindings explored_{};
  std::vector<report::ScanFinding> by_calls_{};
};

}  // namespace

Result<report::CheckFindings, std::string> laws_checked(const programs::Project& project,
                                                        check::Settings settings,
                                                        const std::set<std::string>& baseline,
                                                        cluster::Job* job) {
  return LawCheck(project, std::move(settings)).run(baseline, job);
}

}  // namespace heapsum::scan
