// SPDX-License-Identifier: Apache-2.0
#include "writing.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <set>

#include <fmt/format.h>

#include <heapsum/apps/testgen/earlier_tests.hpp>
#include <heapsum/base/generated_files.hpp>

#include "calls/call_tests.hpp"
#include "junit.hpp"
#include "junit_run.hpp"

namespace heapsum::testgen {

namespace {

namespace fs = std::filesystem;

/// Gives each name after its first use a number.
class Numbering {
 public:
  std::string suffix_of(const std::string& name) {
    const int n = ++seen_[name];
    return n == 1 ? "" : fmt::format("_{}", n);
  }

 private:
  std::map<std::string, int> seen_{};
};

GeneratedFile in_folder(const SourceFile& file, const Settings& settings) {
  return {fs::path(settings.folder) / file.name, file.text, "testgen"};
}

class JavaWriting {
 public:
  JavaWriting(const programs::Targets& targets, std::vector<MethodTests>& methods,
              const Settings& settings, CallTests* calls)
      : targets_(targets), methods_(methods), settings_(settings), calls_(calls) {}

  Result<WrittenTests, std::string> run() {
    name_all();
    // Only a run shows that the plain calls make what the path needs.
    for (std::size_t m = 0; m < methods_.size(); ++m)
      for (Test& t : methods_[m].tests)
        t.collections = settings_.running == Running::yes ? Collections::by_calls : exactly(m);
    JavaTests tests = write();
    if (!tests.wrong.empty()) {
      fall_back(tests.wrong, [](std::size_t) { return Collections::by_fields; });
      tests = write();
    }
    if (calls_ != nullptr) tests = beside_calls(tests);
    leave_out(tests.wrong);
    for (const SourceFile& f : tests.files) written_.generated += f.tests.size();
    if (settings_.running == Running::yes && !tests.files.empty())
      tests.files = confirmed(std::move(tests.files));
    else if (calls_ != nullptr)
      tests.files = raw_files();
    if (const std::string wrong = store(tests.files); !wrong.empty()) return Failure{wrong};
    if (settings_.oracle == Oracle::contract) {
      const std::string woven = (fs::path(settings_.folder) / "woven").string();
      if (const auto done = targets_.java->write_woven(woven); !done) return Failure{done.error()};
      written_.files.emplace_back(woven, 0);
    }
    return std::move(written_);
  }

 private:
  std::string name(std::size_t method, const Test& t) const { return method_name(view(method), t); }
  JavaMethod view(std::size_t m) const {
    return {&targets_.methods[m].program, &*java_of(targets_.methods[m]), {}, &targets_.methods[m]};
  }

  JavaTests beside_calls(const JavaTests& all) {
    for (std::size_t m = 0; m < methods_.size(); ++m)
      for (Test& t : methods_[m].tests)
        t.is_forged = all.forged.contains(name(m, t)) || all.wrong.contains(name(m, t));
    keep_additions(targets_, *calls_, settings_, methods_);
    Numbering numbers;
    for (CallTest& t : calls_->tests) t.source.name += numbers.suffix_of(t.source.name);
    for (std::size_t m = 0; m < methods_.size(); ++m)
      for (Test& t : methods_[m].tests) t.name += numbers.suffix_of(name(m, t));
    return write();
  }

  /// Overloaded methods have one name: their tests are told apart as well.
  void name_all() {
    std::map<std::string, int> seen;
    for (std::size_t m = 0; m < methods_.size(); ++m)
      for (Test& t : methods_[m].tests)
        if (const int n = ++seen[name(m, t)]; n > 1) t.name += fmt::format("_again{}", n);
  }

  JavaTests write() {
    std::vector<JavaMethod> all;
    for (std::size_t m = 0; m < methods_.size(); ++m) {
      all.push_back(view(m));
      all.back().tests = methods_[m].tests;
    }
    return write_junit(targets_.java->classes(), targets_.java->name(), all, settings_, calls_);
  }

  void leave_out(const std::map<std::string, std::string>& tests) {
    for (const auto& [test, why] : tests) written_.left_out.push_back(test + ": " + why);
    if (calls_ != nullptr)
      std::erase_if(calls_->tests,
                    [&](const CallTest& t) { return tests.contains(t.source.name); });
    drop(methods_, tests, [this](std::size_t m, const Test& t) { return name(m, t); });
  }

  std::string store(const std::vector<SourceFile>& files) {
    const auto generated = [&](const SourceFile& f) { return in_folder(f, settings_); };
    for (const SourceFile& f : files)
      if (std::string wrong = refusal_to_replace(generated(f)); !wrong.empty()) return wrong;
    std::vector<GeneratedFile> all;
    std::ranges::transform(files, std::back_inserter(all), generated);
    // The tests of equiv are those of the differences that are left.
    if (settings_.oracle != Oracle::state) keep_earlier_tests(all, partly_tested());
    for (const SourceFile& f : files) {
      write_generated(generated(f));
      written_.files.emplace_back(generated(f).path, f.tests.size());
    }
    return {};
  }

  /// A test that shows a defect by failing is as it should be.
  std::map<std::string, std::string> unexpected(const JUnitRun& run) const {
    if (settings_.defects == Expected::exception) return run.failed;
    std::map<std::string, std::string> all = run.failed;
    for (std::size_t m = 0; m < methods_.size(); ++m)
      for (const Test& t : methods_[m].tests)
        if (t.is_defect() && all.erase(name(m, t)) == 0)
          all.emplace(name(m, t), "it does not fail");
    if (calls_ == nullptr) return all;
    for (const CallTest& t : calls_->tests)
      if (t.is_defect && all.erase(t.source.name) == 0)
        all.emplace(t.source.name, "it does not fail");
    return all;
  }

  std::vector<SourceFile> files_without(const std::map<std::string, std::string>& tests) {
    leave_out(tests);
    return write().files;
  }

  /// Fields may say what no calls make, which only --raw-library asks for.
  [[nodiscard]] Collections exactly(std::size_t method) const {
    return java_of(targets_.methods[method])->are_collections_built ? Collections::by_exact_calls
                                                                    : Collections::by_fields;
  }

  /// The tests make their collections as is said of their method, or stay closer to the input.
  void fall_back(const std::map<std::string, std::string>& tests,
                 const std::function<Collections(std::size_t)>& how) {
    for (std::size_t m = 0; m < methods_.size(); ++m)
      for (Test& t : methods_[m].tests)
        if (tests.contains(name(m, t))) t.collections = std::min(t.collections, how(m));
  }

  /// Gives those of these tests that have type arguments their raw form. Returns the others.
  std::map<std::string, std::string> without_typed(std::map<std::string, std::string> tests) {
    if (calls_ == nullptr) return tests;
    for (CallTest& t : calls_->tests)
      if (!t.raw.empty() && tests.erase(t.source.name) > 0)
        t.source.statements = std::exchange(t.raw, {});
    return tests;
  }

  /// Nothing has shown that the type arguments are right.
  std::vector<SourceFile> raw_files() {
    if (calls_ != nullptr)
      for (CallTest& t : calls_->tests)
        if (!t.raw.empty()) t.source.statements = std::exchange(t.raw, {});
    return write().files;
  }

  /// A test of a path has met only the one order that lowering assumes. Those by calls have run with several already.
  [[nodiscard]] Orders orders() const {
    const auto has_drawn_order = [](const auto& named) {
      return named.second.starts_with("java/util/ImmutableCollections$Set") ||
             named.second.starts_with("java/util/ImmutableCollections$MapN");
    };
    for (std::size_t m = 0; m < methods_.size(); ++m)
      if (!methods_[m].tests.empty() &&
          std::ranges::any_of(java_of(targets_.methods[m])->classes, has_drawn_order))
        return Orders::several;
    return Orders::any;
  }

  /// Returns the names in tests of the methods that have an overload without a test.
  [[nodiscard]] std::set<std::string> partly_tested() const {
    std::set<programs::Entry> tested;
    for (std::size_t m = 0; m < methods_.size(); ++m)
      if (!methods_[m].tests.empty()) tested.insert(entry_of(targets_.methods[m]));
    if (calls_ != nullptr)
      for (const CallTest& t : calls_->tests) tested.insert(t.entry);
    std::set<std::string> names;
    for (const programs::Entry& entry : tested) {
      const auto file = targets_.java->classes().find(entry.owner);
      if (!file || file.value() == nullptr) continue;
      for (const classfile::Method& m : file.value()->methods)
        if (entry.method.starts_with(fmt::format("{}(", m.name)) && !m.flags.is_synthetic() &&
            !m.flags.is_private() &&
            !tested.contains({entry.owner, fmt::format("{}{}", m.name, m.descriptor)}))
          names.emplace(m.name == "<init>" ? "constructor" : m.name);
    }
    return names;
  }

  /// What javac refuses takes no other test with it.
  std::vector<SourceFile> confirmed(std::vector<SourceFile> files) {
    auto run = run_junit(targets_.java->place(), files, settings_, orders());
    while (!run) {
      const auto refused = run.error().refused;
      if (refused.empty()) {
        written_.trouble = run.error().message;
        written_.is_our_bug = run.error().is_of_source;
        return raw_files();
      }
      files = files_without(without_typed(refused));
      if (files.empty()) return {};
      run = run_junit(targets_.java->place(), files, settings_, orders());
    }
    written_.compiled = run.value().ran;
    auto failed = run.value().unsteady;
    failed.merge(unexpected(run.value()));
    without_typed(failed);
    fall_back(failed, [this](std::size_t m) { return exactly(m); });
    if (!failed.empty() &&
        !std::ranges::equal(files, write().files, {}, &SourceFile::text, &SourceFile::text))
      return confirmed(write().files);
    written_.passed = run.value().ran - failed.size();
    return failed.empty() ? files : files_without(failed);
  }

  const programs::Targets& targets_;
  std::vector<MethodTests>& methods_;
  const Settings& settings_;
  CallTests* calls_;
  WrittenTests written_{};
};

}  // namespace

std::vector<GeneratedFile> interim_java_files(const programs::Targets& targets,
                                              const std::vector<TestsSoFar>& methods,
                                              const Settings& settings, CallTests& calls) {
  Numbering numbers;
  for (CallTest& t : calls.tests) t.source.name += numbers.suffix_of(t.source.name);
  std::vector<JavaMethod> all;
  for (const auto& [target, tests] : methods) {
    JavaMethod& m =
        all.emplace_back(JavaMethod{&target->program, &*java_of(*target), tests, target.get()});
    for (Test& t : m.tests) t.name += numbers.suffix_of(method_name(m, t));
  }
  std::vector<GeneratedFile> files;
  for (const SourceFile& f : write_junit(targets.java->classes(), targets.java->name(), all,
                                         settings, calls.tests.empty() ? nullptr : &calls)
                                 .files)
    files.push_back(in_folder(f, settings));
  return files;
}

Result<WrittenTests, std::string> write_java_tests(const programs::Targets& targets,
                                                   std::vector<MethodTests>& methods,
                                                   const Settings& settings, CallTests* calls) {
  return JavaWriting(targets, methods, settings, calls).run();
}

}  // namespace heapsum::testgen
