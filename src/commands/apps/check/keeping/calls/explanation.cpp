// SPDX-License-Identifier: Apache-2.0
#include "explanation.hpp"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/files.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/classfile/assembler.hpp>
#include <heapsum/classfile/write.hpp>
#include <heapsum/drivers/drivers.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/lower/origin.hpp>

#include "keeping/breakage_watch.hpp"
#include "labels/endless.hpp"

namespace heapsum::check {

namespace {

constexpr std::uint64_t kStepsOfWalk = 3'000'000;

/// A driver makes the calls, and passes the broken object to the method `test` of a second class.
struct WalkDriver {
  BreakingCalls* of;
  std::string package, name;  // "p/" and its simple name

  [[nodiscard]] std::string source() const {
    std::string dotted = package.substr(0, package.size() - 1);
    std::ranges::replace(dotted, '/', '.');
    return fmt::format(
        "{0}class {1} {{ static void main() throws Throwable {{ {2}; {1}Test.test({3}); }} }}\n"
        "class {1}Test {{ static void test(Object o) {{}} }}\n",
        package.empty() ? "" : fmt::format("package {}; ", dotted), name,
        fmt::join(of->statements | std::views::take(of->statements.size() - 1), "; "), of->holder);
  }

  /// No source can call a private checker, so this replaces the class that javac has written.
  [[nodiscard]] std::string test_class(callers::Api& api) const {
    using classfile::Opcode;
    const callers::Call& checker = of->calls.back();
    const auto place = api.hierarchy().method(checker.owner, checker.name, checker.descriptor);
    const classfile::Method& m = *place.value().method;
    classfile::Assembler code(package + name + "Test", 0);
    code.op(Opcode::aload_0);
    code.op(Opcode::checkcast,
            code.pool().class_of(m.flags.is_static() ? std::string(m.type->parameters[0].class_name)
                                                     : checker.owner));
    code.call(m.flags.is_static() ? Opcode::invokestatic : Opcode::invokevirtual, checker.owner,
              checker.name, checker.descriptor);
    code.drop(m.type->returns);
    code.give_back({});
    code.end_method(classfile::flag::kStatic, "test", "(Ljava/lang/Object;)V");
    return classfile::bytes_of(code.finish()->file).value();
  }
};

/// Finds the last call of the walk and that of the checker among the states of a driver's run.
class WalkWatch {
 public:
  WalkWatch(report::NamedPlaces& places, const BreakingCalls& walk)
      : program_(places.program()), walk_(walk), watch_(places) {}

  void see(const guard::Terms& terms, const semantics::Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    const auto* call = c.kont.empty() ? nullptr : std::get_if<semantics::PopTo>(&c.kont.top());
    while (!depths_.empty() && depths_.back() > c.kont.depth()) depths_.pop_back();
    if (eval != nullptr && call != nullptr && program_[call->callee].body == eval->expr &&
        !checker_)
      enters(terms, c, call->callee);
    if (!is_over_) watch_.see(c);
    if (checker_ && c.kont.depth() < depth_of_checker_) is_over_ = true;
  }

  std::optional<report::Breakage> take() && {
    if (!checker_) return {};
    return std::move(watch_).take(*checker_);
  }

  [[nodiscard]] std::optional<std::uint64_t> start_of_checker() const { return start_; }
  void expect_endless(syntax::ExprId at) { watch_.expect_endless(at); }

 private:
  void enters(const guard::Terms& terms, const semantics::Config& c, syntax::MethodId callee) {
    const std::string& name = program_[callee].name;
    is_in_test_ |= program_[program_[callee].owner].name.contains(drivers::kDriver) &&
                   lower::may_be_lowered_as("test", name);
    if (is_in_test_ && lower::may_be_lowered_as(walk_.calls.back().name, name))
      return begin_checker(terms, c, callee);
    if (is_in_test_ || !depths_.empty() || !lower::may_be_lowered_as(walk_.last().name, name))
      return;
    depths_.push_back(c.kont.depth());
    operands_ = watch_.operands_in(c, callee);
    watch_.begin_method(c, operands_);
  }

  void begin_checker(const guard::Terms& terms, const semantics::Config& c, syntax::MethodId m) {
    checker_ = m;
    start_ = c.steps;
    depth_of_checker_ = c.kont.depth();
    const semantics::Value subject = watch_.operands_in(c, m).at(0).second;
    const auto is_subject = [&](const auto& root) {
      return object_in(root.second) == object_in(subject);
    };
    if (std::ranges::none_of(operands_, is_subject)) operands_.emplace_back(walk_.holder, subject);
    watch_.begin_invariant(terms, c, operands_, object_in(subject));
  }

  const syntax::Program& program_;
  const BreakingCalls& walk_;
  BreakageWatch watch_;
  BreakageWatch::Roots operands_;
  std::vector<std::size_t> depths_;  // of the continuation, in the call that may be the last
  std::optional<syntax::MethodId> checker_;
  std::optional<std::uint64_t> start_;
  std::size_t depth_of_checker_ = 0;
  bool is_in_test_ = false, is_over_ = false;
};

std::optional<report::Breakage> breakage_by(const programs::Target& driver,
                                            const BreakingCalls& walk) {
  const semantics::InputHeap input = semantics::default_input_heap(driver.program);
  // The first run links all code that the others need.
  std::optional<semantics::Outcome> end;
  explore::run_concretely(driver.program, input, kStepsOfWalk,
                          [&](const semantics::Config& c) { end = c.outcome(); });
  if (end && end->kind == semantics::OutcomeKind::unsupported) return {};
  report::NamedPlaces places(driver.program, java_of(driver));
  const auto follow = [&](WalkWatch& watch) {
    explore::follow_concretely(driver.program, input, kStepsOfWalk,
                               std::bind_front(&WalkWatch::see, &watch),
                               [](const guard::Terms&, const semantics::Config&) {});
  };
  WalkWatch watch(places, walk);
  if (!end) {
    WalkWatch first(places, walk);
    follow(first);
    const auto start = first.start_of_checker();
    const auto at = start ? repeated_state(driver.program, input, *start) : std::nullopt;
    if (!at) return {};
    watch.expect_endless(*at);
  }
  follow(watch);
  return std::move(watch).take();
}

}  // namespace

void explain(std::span<BreakingCalls> all, const programs::Project& project, callers::Api& api,
             const Budget& budget) {
  const cage::Scratch sources = cage::temporary_folder(), classes = cage::temporary_folder(),
                      installed = cage::temporary_folder();
  jvm::Compilation javac{.home = project.place().home,
                         .class_path = project.place().class_path,
                         .into = classes.path(),
                         .options = {"-nowarn"},
                         .notes = jvm::Notes::dropped};
  std::vector<WalkDriver> wanted;
  for (BreakingCalls& one : all) {
    if (one.holder.empty() || one.breakage) continue;
    const std::string& owner = one.calls.back().owner;
    wanted.push_back({&one, owner.substr(0, owner.rfind('/') + 1),
                      fmt::format("{}Walk{}", drivers::kDriver, wanted.size())});
    javac.sources.push_back(fmt::format("{}/{}.java", sources.path(), wanted.back().name));
    write_file(javac.sources.back(), wanted.back().source());
  }
  if (wanted.empty() || !jvm::compile(javac, budget).is_success()) return;
  const drivers::Drivers linker(api, project.place(), {}, installed.path());
  for (const WalkDriver& driver : wanted) {
    const std::string name = driver.package + driver.name;
    const auto bytes = read_file(fmt::format("{}/{}.class", classes.path(), name));
    if (!bytes || budget.is_expired()) continue;
    const jvm::DriverClasses both{{name, bytes.value()}, {name + "Test", driver.test_class(api)}};
    driver.of->breakage = breakage_by(*linker.target({nullptr, both, {}}), *driver.of);
  }
}

}  // namespace heapsum::check
