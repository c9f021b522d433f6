// SPDX-License-Identifier: Apache-2.0
#include "java_front_end.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/jvm/printed.hpp>
#include <heapsum/lower/roles.hpp>
#include <heapsum/naming/java_front_end.hpp>
#include <heapsum/programs/deadline.hpp>
#include <heapsum/projects/omitted_fields.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/standard.hpp>

#include <heapsum/programs/read.hpp>
#include <heapsum/programs/regions.hpp>
#include "contracts/contracts.hpp"
#include "contracts/question.hpp"

namespace heapsum::programs {
namespace {

std::string dotted(const std::string& internal) {
  std::string name = classfile::java_name(internal);
  std::ranges::replace(name, '$', '.');
  return name;
}

class JavaTarget final : public report::JavaFrontEnd {
 public:
  JavaTarget(const Target& target, const lower::JavaNames& names)
      : JavaFrontEnd(target.program, names), target_(target), java_(names) {}

  std::string qualified_entry() const override {
    return fmt::format("{}.{}", dotted(java_.entry_owner),
                       shown_method(java_.entry_method, java_.entry_owner));
  }

  std::string qualified_name(const syntax::Class& c) const override {
    const auto at = java_.classes.find(c.name);
    return at == java_.classes.end() ? c.name : dotted(at->second);
  }

  std::string declared_name(const syntax::Class& of, const syntax::Field& f) const override {
    const auto at = java_.fields.find({of.name, f.name});
    return at == java_.fields.end() ? std::string() : at->second.name;
  }

  std::map<std::string, std::vector<std::string>> implementations() const override {
    std::map<std::string, std::vector<std::string>> all;
    for (const auto& [type, classes] : java_.implementations)
      std::ranges::transform(classes, std::back_inserter(all[classfile::java_name(type)]),
                             [](const std::string& name) { return classfile::java_name(name); });
    return all;
  }

  std::vector<std::string> missing_inputs() const override { return unknown_classes(target_); }

  syntax::Roles roles() const override {
    return lower::roles_of(target_.program, java_, syntax::named_invariants(target_.program));
  }

  bool has_lawful_elements() const override {
    return java_.grounds.trusted.contains(assumptions::Trust::lawful_elements);
  }

  std::string advice_on_inputs() const override {
    return java_.has_costly_elements
               ? "the code compares elements of any class; --elements lawful has fewer cases"
               : "";
  }

  std::vector<std::string> unsupported_code() const override {
    std::vector<std::string> all;
    for (const lower::Unsupported& u : java_origin(target_).unsupported)
      all.push_back(fmt::format("{}: {}", u.where, u.what));
    return all;
  }

  bool prints() const override { return java_origin(target_).printing.has_value(); }

  Output output_of(const semantics::Config& ended) const override {
    auto [out, err] = jvm::printed(view(), ended);
    return {std::move(out), std::move(err)};
  }

 private:
  const Target& target_;
  const lower::JavaNames& java_;
};

/// An input of a library's type may have any class of the lowered code. With less code it would lose paths, unless none looks at
/// its class. That is easy to see for `Object`, which no code can use without a test of an expression of that type.
enum class InputClasses : std::uint8_t { closed, open_by_object, open };

bool tests_an_object(const syntax::Program& program, const std::set<syntax::ExprId>& reached) {
  const auto is_object = [&](syntax::ExprId e) {
    return program[e].type.is_reference() && program[program[e].type.of].name == syntax::kObject;
  };
  return std::ranges::any_of(reached, [&](syntax::ExprId at) {
    if (const auto* call = std::get_if<syntax::Invoke>(&program[at].node))
      return is_object(call->object);
    return std::ranges::any_of(syntax::children(program[at].node), is_object);
  });
}

InputClasses input_classes(const Target& target) {
  const syntax::Program& program = target.program;
  const java::JavaView view(program, java_of(target).value());
  std::vector<syntax::ClassId> types;
  const auto add = [&](syntax::ClassId of) {
    if (std::ranges::count(types, of) == 0) types.push_back(of);
  };
  const auto add_type = [&](syntax::Type type) {
    if (type.is_reference()) add(type.of);
  };
  if (program.has_this()) add(program.entry_owner);
  for (const syntax::Parameter& p : program[program.entry].parameters) add_type(p.type.resolved);
  for (syntax::FieldSlot f; program.statics && f.index() < program[*program.statics].fields.size();
       ++f.value)
    if (view.field(*program.statics, f).role == java::JavaField::Role::initial_value)
      add_type(syntax::field(program, *program.statics, f).type.resolved);
  InputClasses found = InputClasses::closed;
  for (std::size_t next = 0; next < types.size();) {
    const syntax::ClassId of = types[next++];
    if (syntax::is_array(program, of)) {
      add_type(syntax::element_type(program, of));
      continue;
    }
    const std::string_view name = view.internal_name(of);
    if (name == classfile::kObject) found = InputClasses::open_by_object;
    if (name == classfile::kString || name == classfile::kObject) continue;
    if (name.empty() || classfile::is_of_the_runtime(name) ||
        program[of].kind != syntax::Class::Kind::concrete)
      return InputClasses::open;
    std::ranges::for_each(program[of].concrete, add);
    for (const syntax::Field& f : program[of].fields)
      if (!f.is_gap()) add_type(f.type.resolved);
  }
  // The user's deferred methods may name further subclasses.
  const auto is_of_jdk = [](const auto& method) {
    return classfile::is_of_the_runtime(method.second);
  };
  return std::ranges::all_of(deferred_in(target), is_of_jdk) ? found : InputClasses::open;
}

lower::Need need_of(const Target& target, const Probe& probe) {
  if (deferred_in(target).empty() || !probe) return {};
  const InputClasses inputs = input_classes(target);
  auto ends = inputs != InputClasses::open ? probe(target) : std::nullopt;
  if (!ends || (inputs == InputClasses::open_by_object && tests_an_object(target.program, *ends)))
    return {.is_all_code = true};
  return {*std::move(ends)};
}

Result<Targets, std::string> read_entry(const Wanted& wanted, double timeout_seconds,
                                        const Probe& probe) {
  const Clock::time_point asked = Clock::now();
  auto opened = JavaSubject::open(wanted);
  if (!opened) return Failure{opened.error()};
  Targets one{.file = wanted.program, .java = std::move(opened).value()};
  const Clock::time_point begin = counted_from(timeout_seconds, asked);
  const Deadline end = deadline_after(timeout_seconds, begin);
  one.java->end_at(end);
  std::shared_ptr<Target> last;
  const auto lowering = [&](const lower::Demand& demand) -> TargetSupply::Made {
    auto made = one.java->lowered_in_part(wanted.entry, demand);
    if (!made) return Failure{made.error()};
    auto [lowered, deferred] = std::move(made).value();
    last = std::make_shared<Target>(java_target(wanted, std::move(lowered)));
    as_java(*last).deferred = std::move(deferred);
    if (std::string wrong = set_regions(*last, one.java->regions()); !wrong.empty())
      return Failure{std::move(wrong)};
    return TargetSupply::Shared(last);
  };
  const bool is_on_demand = probe && wanted.assumed.empty();
  TargetSupply supply(lowering,
                      {wanted.budget, is_on_demand ? lower::Extent{} : lower::Extent::all()});
  const auto served = supply.serve(end, [&](const auto& part) { return need_of(*part, probe); });
  if (!served.last) return Failure{served.last.error()};
  as_java(*last).deferred.clear();  // no path calls them
  last->took = Clock::now() - begin;
  one.methods.push_back(std::move(*last));
  return one;
}

/// The plain program has told which method the entry is. A probe would not reach the question, so all code is lowered.
Result<Target, std::string> read_with_question(Wanted wanted, const Targets& plain,
                                               double timeout_seconds) {
  java_options(wanted).asked = asked_method(plain.methods.front(), *plain.java);
  auto one = read_entry(wanted, timeout_seconds, {});
  if (!one) return Failure{one.error()};
  Target target = std::move(std::move(one).value().methods.front());
  const auto question = question_of(target, wanted.question);
  if (!question) return Failure{question.error()};
  target.question = question.value();
  return target;
}

}  // namespace

Target java_target(const Wanted& wanted, lower::Lowered lowered) {
  Target target{.file = wanted.program, .program = std::move(lowered.program)};
  target.assumed = assumed_of(target.program, wanted);
  target.purpose = wanted.purpose;
  target.encoding = wanted.encoding;
  as_java(target) = {std::move(lowered.names), std::move(lowered.printing),
                     std::move(lowered.unsupported)};
  return target;
}

std::vector<RegionOf> regions_of(const Contracted& source) {
  std::vector<RegionOf> all;
  for (const jml::Region& r : source.woven.regions) {
    const std::string type =
        dotted(source.woven.package.empty() ? r.type : source.woven.package + "/" + r.type);
    const std::string of = r.method.empty() ? type : type + "." + r.method;
    all.push_back({of + "." + r.name, r.objects, r.elements, r.parameters});
  }
  return all;
}

std::shared_ptr<const report::FrontEnd> java_front_end(const Target& target) {
  return std::make_shared<const JavaTarget>(target, java_of(target).value());
}

Result<Target, std::string> read_java(const Wanted& wanted, double timeout_seconds,
                                      const Probe& probe) {
  if (!wanted.question.empty() && !has_extension(wanted.program, ".java"))
    return Failure{fmt::format("{}: error: --where needs the Java source\n", wanted.program)};
  auto one = read_entry(wanted, timeout_seconds, probe);
  if (!one) return Failure{one.error()};
  if (!wanted.question.empty()) return read_with_question(wanted, one.value(), timeout_seconds);
  return std::move(std::move(one).value().methods.front());
}

Result<Targets, std::string> read_with_classes(const Wanted& wanted, double timeout_seconds) {
  if (is_java(wanted.program)) return read_entry(wanted, timeout_seconds, {});
  auto target = read_javalite(wanted);
  if (!target) return Failure{target.error()};
  return Targets{.file = wanted.program, .methods = {std::move(target).value()}};
}

}  // namespace heapsum::programs
