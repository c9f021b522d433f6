// SPDX-License-Identifier: Apache-2.0
// Two versions of a Java program: what there is to compare in them, and what cannot be compared.
#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/cage/scratch.hpp>
#include <heapsum/projects/patterns.hpp>

#include "calls.hpp"
#include "distances.hpp"
#include "edited_lines.hpp"
#include "edits/lockstep.hpp"
#include "entries.hpp"
#include "ledger/audit.hpp"
#include "ledger/declarations.hpp"
#include "ledger/scope.hpp"
#include "pairs.hpp"
#include "passes.hpp"
#include "states/classes.hpp"

namespace heapsum::equiv {

namespace {

Error usage_error(const std::string& message) {
  return {fmt::format("heapsum: error: {}\n", message), true};
}

/// Returns a line with a hint that lists the likely invariants, or nothing if there are none.
std::string likely_invariants(JavaVersion& version) {
  constexpr std::size_t kMostCandidates = 8;
  std::vector<std::string> all;
  for (const std::string& of : version.selected)
    if (const classfile::ClassFile* file = version.file(of))
      for (const classfile::Method& m : file->methods)
        if (m.descriptor == "()Z" && m.code && !m.flags.is_static() && !m.flags.is_synthetic())
          all.push_back(fmt::format("{}.{}", classfile::java_name(of), m.name));
  if (all.empty()) return {};
  if (all.size() > kMostCandidates) {
    all.resize(kMostCandidates);
    all.emplace_back("...");
  }
  return fmt::format("\n  hint: these methods can be assumed: {}", fmt::join(all, ", "));
}

class JavaVersions : public Versions {
 public:
  JavaVersions(cage::Scratch scratch, ClassFiles files, Sources given)
      : scratch_(std::move(scratch)), files_(std::move(files)), given_(std::move(given)) {
    java_before = files_.before->place;
    java_after = files_.after->place;
    classes.assign(files_.names.begin(), files_.names.end());
    for (const Side side : {Side::before, Side::after})
      for (const programs::LeftOut& code : files_[side].project->unreadable())
        unread.push_back(code);
  }

  std::optional<Error> prepare(const Settings& settings) {
    const std::vector<std::string>& ignored = settings.ignored;
    merged_.ignored = ignored;
    if (auto wrong = resolve_names()) return wrong;
    warn_of_unmatched(settings.excluded);
    merged_.scratch = scratch_.path();
    const std::string folder = scratch_.path() + "/merged";
    auto changes = merge_classes(files_, two_, folder);
    if (!changes) return Error{changes.error()};
    merged_.changes = std::move(changes).value();
    auto path = classfile::ClassPath::open(
        fmt::format("{}:{}:{}", folder, java_before->class_path, java_after->class_path),
        java_before->home);
    if (!path) return Error{render(path.error())};
    merged_.classes = std::make_shared<classfile::ClassPath>(std::move(path).value());
    merged_.names.assign(files_.names.begin(), files_.names.end());
    merged_.subtypes = files_.below;
    shows_all_effects_ = ignored.empty() && settings.compared != Compared::result;
    scope_ = compared_classes(files_);
    const auto shows_by_itself = [&](const MemberName& m) {
      return shows_all_effects_ && scope_.objects.contains(m.owner);
    };
    affected_ = affected_by(merged_.changes.methods, files_, {.shows_by_itself = shows_by_itself});
    for (const auto& [of, name] : merged_.changes.unread)
      unread_fields.insert(
          fmt::format("{}.{}", classfile::java_name(of), name.substr(0, name.find("$new"))));
    for (const std::string& name : files_.names)
      if (files_.before->file(name) == nullptr || files_.after->file(name) == nullptr)
        merged_.one_sided.insert(name);
    for (const MemberName& m : merged_.changes.methods)
      merged_.changed[m] = shown_method(files_, m);
    find_edits();
    add_notes();
    for (const MemberName& entry : entries_) add_subject(entry);
    if (entries_.empty()) {
      add_uncomparable();
      list_changed(affected_);
      for (const MemberName& method : affected_.methods) consider(method);
      add_lemmas();
      add_interface_changes(settings);
    }
    distances = distances_to(edits_.empty() ? merged_.changes.methods : edits_, files_);
    if (!api_) api_.emplace(files_.before->path, merged_.names, callers::Access::package);
    const ChangedClasses all = changed_classes();
    if (!settings.has_built_inputs)
      suits_built_inputs = entries_.empty() && has_container(all, subjects);
    // Bodies that run in lockstep need no bound.
    if (!settings.has_built_inputs || (edits_.empty() && merged_.changes.obstacles.empty()))
      return {};
    if (std::string wrong = add_built_classes(all, settings.excluded, *this); !wrong.empty())
      return Error{std::move(wrong)};
    for (BuiltClasses::Compared& one : built->compared) one.where = place_of({one.name, {}, {}});
    return {};
  }

  Subject call_sequences(const CallsWish& wish, std::size_t calls) override {
    Subject subject = sequences_of({files_, merged_, *api_}, wish, calls);
    subject.where = place_of({wish.of, {}, {}});
    return subject;
  }

  std::set<std::size_t> implied_by(const std::set<std::size_t>& proved) override {
    if (two_ || !merged_.changes.obstacles.empty()) return {};
    std::set<MemberName> same;
    for (const std::size_t n : proved)
      if (has_all_receivers(subjects[n])) {
        same.insert(*subjects[n].method);
        decided.insert(subjects[n].name);
      }
    const Affected open = affected_by(edits_, files_, {same});
    if (open.is_called_back || !open.of_lambdas.empty()) return {};  // their callers are not known
    std::set<std::size_t> all;
    for (std::size_t n = 0; n < subjects.size(); ++n)
      if (const auto& m = subjects[n].method; m && affected_.methods.contains(*m) &&
                                              !open.methods.contains(*m) &&
                                              subjects[n].reasons.empty())
        all.insert(n);
    return all;
  }

  std::vector<std::string> omissions(const std::set<std::string>& trusted) override {
    Audited all{.removed_fields = merged_.changes.unread, .trusted = trusted};
    for (const MemberName& m : edits_)
      if (changed.contains(merged_.changed.at(m))) all.edits.insert(m);
    for (const classfile::MethodPlace& m : files_.after->calls->methods())
      if (const MemberName name = name_of_method(m); !shows_all_effects_ &&
                                                     !affected_.methods.contains(name) &&
                                                     m.method->name != "<clinit>" && counts(name))
        all.without_row.push_back(m);
    return omissions_of(files_, all);
  }

  std::string coverage_of_edits(const std::set<std::string>& goals) override {
    return equiv::coverage_of_edits(edits_, files_, goals);
  }

  std::map<std::string, std::set<std::string>> edited_containers() override {
    return equiv::edited_containers(changed_classes(), edits_, subjects);
  }

  bool choose_built(const std::vector<std::string>& chosen) override {
    if (!add_chosen_classes(changed_classes(), chosen, *this).empty()) return false;
    for (BuiltClasses::Compared& one : built->compared) one.where = place_of({one.name, {}, {}});
    return true;
  }

  [[nodiscard]] std::set<std::string> callers_of(const std::string& method) const override {
    std::set<MemberName> named;
    for (const auto& [m, name] : merged_.changed)
      if (name == method) named.insert(m);
    const Affected reaching = affected_by(named, files_);
    std::set<std::string> all;
    for (const Subject& s : subjects)
      if (s.method && reaching.methods.contains(*s.method)) all.insert(s.name);
    return all;
  }

  [[nodiscard]] bool has_field(const std::string& name) const override {
    for (const std::string& of : files_.names)
      for (const Side side : {Side::before, Side::after})
        if (const classfile::ClassFile* file = files_[side].file(of))
          for (const classfile::Field& f : file->fields)
            if (names_field(name, {of, std::string(f.name)})) return true;
    return false;
  }

 private:
  void warn_of_unmatched(const std::vector<std::string>& excluded) {
    if (excluded.empty()) return;
    std::vector<programs::PatternScope> scopes;
    for (const Side side : {Side::before, Side::after})
      scopes.push_back({files_[side].project->class_path(), files_[side].project->all_classes()});
    fmt::print(stderr, "{}", programs::unmatched_exclusions(excluded, scopes));
  }

  ChangedClasses changed_classes() { return {files_, merged_, scope_, affected_, api_.value()}; }

  /// No search of a pair removes these reasons. Without one, another result type has the row of a removed method.
  void add_interface_changes(const Settings& settings) {
    for (const std::string& of : scope_.objects) {
      std::vector<OpenDeclaration> all = new_checked_exceptions(files_, of);
      if (settings.has_built_inputs)
        std::ranges::move(retyped_results(files_, of), std::back_inserter(all));
      for (OpenDeclaration& open : all) {
        add_reason(open.name, of, std::move(open.reason));
        subjects.back().of.clear();
      }
    }
  }

  /// Takes the names in --entry and --assume-method.
  std::optional<Error> resolve_names() {
    merged_.wanted = given_.before;
    for (std::string& invariant : merged_.wanted.assumed) {
      const std::vector<MemberName> found = methods_named(*files_.before, invariant);
      if (found.empty())
        return usage_error(fmt::format("--assume-method: the old version has no method {}{}",
                                       invariant, likely_invariants(*files_.before)));
      if (found.size() > 1)
        return usage_error(
            fmt::format("--assume-method: the old version has several methods {}", invariant));
      invariant = fmt::format("{}.{}", classfile::java_name(found[0].owner), found[0].name);
    }
    const std::string& entry = given_.before.entry;
    if (entry.empty()) return {};
    entries_ = methods_named(*files_.before, entry);
    if (entries_.empty())
      return usage_error(fmt::format("--entry: the old version has no method {}", entry));
    if (!given_.other_entry.empty()) return resolve_other();
    std::erase_if(entries_, [&](const MemberName& m) { return !has_body(*files_.after, m); });
    if (entries_.empty())
      return usage_error(
          fmt::format("--entry: the new version has no method {} with the same types", entry));
    return {};
  }

  std::optional<Error> resolve_other() {
    std::string other = given_.other_entry;
    const std::size_t dot = other.rfind('.', other.find('('));
    for (const auto& [name, old_name] : files_.renamed)
      if (dot != std::string::npos && names_class(given_.other_entry.substr(0, dot), name))
        other = classfile::java_name(old_name) + given_.other_entry.substr(dot);
    const auto is_static = [&](Side side, const MemberName& m) {
      return files_[side].declared(files_[side].resolved(m))->flags.is_static();
    };
    std::vector<TwoEntries> fitting;
    for (const MemberName& now : methods_named(*files_.after, other))
      for (const MemberName& was : entries_)
        if (was.descriptor == now.descriptor && !was.name.starts_with('<') &&
            !now.name.starts_with('<') &&
            files_.before->declared(files_.before->resolved(was))->code &&
            is_static(Side::before, was) == is_static(Side::after, now) &&
            (was.owner == now.owner || is_static(Side::before, was)))
          fitting.push_back({was, now});
    if (fitting.size() != 1)
      return usage_error(
          fmt::format("--entry: {} and {} name {} of methods\n  hint: both need the same parameter "
                      "and result types, and are static or "
                      "of one class; 'm(int)' chooses an overload",
                      given_.before.entry, given_.other_entry,
                      fitting.empty() ? "no fitting pair" : "several pairs"));
    entries_ = {fitting[0].before};
    if (fitting[0].before != fitting[0].after) two_ = fitting[0];
    return {};
  }

  void find_edits() {
    for (const auto& [method, name] : merged_.changed) {
      if (runs_in_lockstep(files_, method) && pass::kLockstep.runs())
        decided.insert(name);
      else if (!is_one_sided_helper(files_, method))
        edits_.insert(method);
      if (method.name != "<init>" || !edits_.contains(method) ||
          merged_.one_sided.contains(method.owner))
        continue;
      for (const classfile::Field& f : files_.before->file(method.owner)->fields)
        if (f.flags.is_private() && !f.flags.is_static())
          merged_.reconstructed.emplace(method.owner, f.name);
    }
    for (const MemberName& method : edits_)
      decided.erase(merged_.changed.at(method));  // two may have one name
    merged_.of_changed_lambdas = affected_by(edits_, files_).of_lambdas;
  }

  void add_lemmas() {
    for (const MemberName& method : edits_) {
      const std::size_t first = subjects.size();
      if (affected_.called.contains(method) && has_body(*files_.before, method) &&
          has_body(*files_.after, method) &&
          std::ranges::count(subjects, std::optional(method), &Subject::method) == 0 &&
          pass::kLemmas.runs())
        add_subject(method);
      if (subjects.size() > first) subjects.back().role = Subject::Role::lemma;
    }
  }

  /// A subclass that overrides the method may still call it by `super`.
  [[nodiscard]] bool has_all_receivers(const Subject& subject) const {
    if (!subject.method) return false;
    const classfile::Method* m = files_.before->declared(*subject.method);
    return m != nullptr &&
           (m->flags.is_static() ||
            std::ranges::all_of(files_.subtypes(subject.method->owner), [&](const std::string& of) {
              return std::ranges::count(subject.receivers, of) > 0;
            }));
  }

  void add_notes() {
    for (const auto& [member, old_name] : files_.renamed_members)
      if (!member.name.contains('$'))
        notes.push_back(fmt::format("{}.{} is compared as {}.", classfile::java_name(member.owner),
                                    member.name, old_name));
    for (const auto& [name, old_name] : files_.renamed)
      if (!name.contains('$'))
        notes.push_back(fmt::format("The class {} is compared as {}.", classfile::java_name(name),
                                    classfile::java_name(old_name)));
    std::map<std::string, std::set<std::string>> fields;
    for (const auto& [of, name] : merged_.changes.one_sided)
      if (!name.starts_with('$'))
        fields[of].insert(name.ends_with("$new") ? name.substr(0, name.size() - 4) : name);
    for (const auto& [of, names] : fields)
      notes.push_back(fmt::format("The fields of {} differ between the versions: {}.",
                                  classfile::java_name(of), fmt::join(names, ", ")));
  }

  void add_reason(const std::string& name, const std::string& of, std::string reason) {
    subjects.push_back(
        {.name = name, .where = place_of({of, {}, {}}), .reasons = {std::move(reason)}, .of = of});
  }

  void add_uncomparable() {
    const auto is_in_both = [&](const std::string& name) {
      return files_.after->selected.contains(name);
    };
    if (std::ranges::none_of(files_.before->selected, is_in_both))
      add_reason(given_.before.program, {}, "the versions have no class in common");
    for (const auto& [of, why] : merged_.changes.obstacles)
      add_reason(classfile::java_name(of), of, why);
    for (const std::string& of : scope_.objects)
      if (!merged_.changes.obstacles.contains(of) &&
          (scope_.whole.contains(of) || !merged_.one_sided.contains(of)))
        for (OpenDeclaration& open : open_declarations(files_, of))
          if (std::ranges::none_of(merged_.ignored, [&](const std::string& field) {
                return names_class(field, open.name);
              })) {
            add_reason(open.name, of, std::move(open.reason));
            // No calls show that a declaration has become less useful to other packages.
            if (open.is_exported && callers::is_public(*files_.before->file(of)))
              subjects.back().of.clear();
          }
    for (const auto& [of, name] : merged_.changes.constants)
      add_reason(fmt::format("{}.{}", classfile::java_name(of), name), of,
                 "the constant changed, which affects code that is compiled against it");
  }

  [[nodiscard]] bool counts(const MemberName& method) const {
    if (merged_.changes.obstacles.contains(method.owner)) return false;
    if (scope_.whole.contains(method.owner)) return true;
    const classfile::Method* m = files_.before->declared(method);
    if (m == nullptr) m = files_.after->declared(method);
    return scope_.objects.contains(method.owner) && !merged_.one_sided.contains(method.owner) &&
           m != nullptr && !m->flags.is_static() && method.name != "<init>";
  }

  /// A method that nothing can call is decided. One that only one version has is decided with its callers, or is listed as
  /// added or removed. A lambda that no call runs is a doubt where it outlives the call.
  void list_changed(const Affected& affected) {
    for (const auto& [method, name] : merged_.changed) {
      if (!scope_.whole.contains(method.owner) || !counts(method) ||
          merged_.one_sided.contains(method.owner))
        continue;
      const classfile::Method *was = files_.before->declared(method),
                              *now = files_.after->declared(method);
      const bool is_in_both =
          was != nullptr && now != nullptr && was->code && now->code && !now->flags.is_synthetic();
      if ((is_in_both &&
           (affected.called.contains(method) || is_callable(*files_.after, method))) ||
          (std::ranges::count(kCalledBySerialization, method.name) > 0 &&
           files_.after->hierarchy.is_below(method.owner, "java/io/Serializable")))
        changed[name] = place_of(method);
    }
  }

  void consider(const MemberName& method) {
    const std::string& of = method.owner;
    if (!counts(method)) return;
    if (method.name == "<clinit>") {
      if (!merged_.one_sided.contains(of) && !files_.after->file(of)->flags.is_synthetic())
        add_subject(method);
      return;
    }
    const bool was_callable = is_callable(*files_.before, method),
               is_now = is_callable(*files_.after, method);
    const bool had_body = has_body(*files_.before, method),
               has_one = has_body(*files_.after, method);
    if (!had_body && is_now && files_.before->declared(method) == nullptr)
      added.push_back(shown_method(files_, method));
    if (was_callable && !has_one && files_.after->declared(method) == nullptr) add_removed(method);
    const bool is_inherited =
        !files_.subtypes(of).empty() && files_.after->declared(method) != nullptr &&
        !files_.after->declared(method)->flags.is_private() &&
        !files_.after->declared(method)->flags.is_synthetic() && method.name != "<init>";
    if ((was_callable || is_now || is_inherited) && (had_body || has_one)) add_subject(method);
  }

  /// The callers of a package-private method are part of the version, and are compared.
  void add_removed(const MemberName& method) {
    const std::string name = shown_method(files_, method);
    removed.push_back(name);
    const classfile::AccessFlags flags = files_.before->declared(method)->flags;
    const classfile::ClassFile* now = files_.after->file(method.owner);
    const bool is_retyped =
        now != nullptr && std::ranges::any_of(now->methods, [&](const classfile::Method& m) {
          return m.name == method.name && !m.flags.is_private() &&
                 files_.before->declared({method.owner, method.name, std::string(m.descriptor)}) ==
                     nullptr;
        });
    if (is_retyped)
      add_reason(name, method.owner,
                 "its parameter or result types changed, so it was not compared");
    else if ((flags.is_public() || flags.is_protected()) && is_exposed(files_, method))
      add_reason(name, method.owner, "it was removed, so its callers outside the version fail");
  }

  void add_subject(const MemberName& method) {
    Subject subject{shown_method(files_, method), place_of(two_ ? two_->after : method)};
    subject.method = method;
    if (affected_.distances.contains(method)) subject.distance = affected_.distances.at(method);
    if (!edits_.contains(method))
      subject.role =
          merged_.changed.contains(method) ? Subject::Role::lockstep : Subject::Role::caller;
    if (two_) subject.name += " = " + shown_method(files_, two_->after);
    const auto add = [&](JavaEntry entry) {
      subject.cases.emplace_back([this, one = std::move(entry)](const PairWish& wish) {
        return java_pair(merged_, one, wish);
      });
    };
    if (method.name == "<clinit>") {
      add({method, {}, initialising_driver(method.owner)});
      return subjects.push_back(std::move(subject));
    }
    const auto flags = [&](Side side) {
      const auto at = files_[side].hierarchy.method(method.owner, method.name, method.descriptor);
      const bool has_it = at && files_[side].file(method.owner) != nullptr &&
                          (method.name != "<init>" || at->owner->name == method.owner);
      return has_it ? std::optional(at->method->flags) : std::nullopt;
    };
    const auto was = flags(Side::before), now = two_ ? was : flags(Side::after);
    if (!was || !now) return;
    const MemberName started = two_ ? two_->name() : method;
    if (was->is_static() != now->is_static()) {
      subject.reasons.emplace_back("it is static in one version only, so it was not compared");
    } else if (was->is_static()) {
      add({started, two_});
    } else if (method.name == "<init>" && files_.before->file(method.owner)->flags.is_abstract()) {
      for (const std::string& of : files_.subtypes(method.owner))
        if (!merged_.one_sided.contains(of) && !files_.before->file(of)->flags.is_abstract())
          subject.receivers.push_back(of);
      add({method, {}, subclass_driver(method)});
    } else {
      subject.receivers = receivers(method);
      for (const std::string& of : subject.receivers)
        add({{of, started.name, started.descriptor}, two_});
      if (subject.cases.empty()) return;
    }
    subjects.push_back(std::move(subject));
  }

  /// An abstract class without subclasses gets a stub.
  std::vector<std::string> receivers(const MemberName& method) {
    std::vector<std::string> all = receivers_of(files_, method);
    if (all.empty() &&
        (two_ || (has_body(*files_.before, method) && has_body(*files_.after, method))))
      all.push_back(method.owner);
    return all;
  }

  report::PlaceInSource place_of(const MemberName& method) {
    report::PlaceInSource where;
    const programs::Project& project = *files_.after->project;
    std::string of = method.owner;
    for (const auto& [name, old_name] : files_.renamed)
      if (old_name == method.owner) of = name;
    if (const std::string source = project.source_of(of); !source.empty())
      where.file = (std::filesystem::path(project.root()) / source).lexically_normal().string();
    const classfile::Method* m = method.name.empty() ? nullptr : files_.after->declared(method);
    if (m != nullptr && m->code) where.line = m->code->line_of(0).value_or(0);
    return where;
  }

  cage::Scratch scratch_;
  ClassFiles files_;
  Sources given_;
  MergedClasses merged_{};
  ComparedClasses scope_{};
  Affected affected_{};
  bool shows_all_effects_ = true;
  std::set<MemberName>
      edits_{};  // the changed methods that may make a difference by their own code
  std::vector<MemberName> entries_{};  // of --entry
  std::optional<TwoEntries> two_{};
  std::optional<callers::Api> api_{};  // of the old version
};

}  // namespace

OpenedVersions java_versions(const Sources& sources, const Settings& settings) {
  auto scratch = cage::Scratch::make();
  if (!scratch) return Failure{Error{fmt::format("heapsum: error: {}\n", scratch.error())}};
  auto files = class_files(sources, settings.ignored, scratch.value().path());
  if (!files) return Failure{Error{files.error()}};
  auto versions =
      std::make_shared<JavaVersions>(std::move(scratch).value(), std::move(files).value(), sources);
  if (auto wrong = versions->prepare(settings)) return Failure{*std::move(wrong)};
  return std::shared_ptr<Versions>(std::move(versions));
}

}  // namespace heapsum::equiv
