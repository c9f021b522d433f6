// SPDX-License-Identifier: Apache-2.0
#include <heapsum/lower/lower.hpp>

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/question_names.hpp>
#include <heapsum/classfile/overriding.hpp>
#include <heapsum/lower/origins.hpp>
#include <heapsum/models/models.hpp>
#include <heapsum/syntax/contract.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/reach.hpp>

#include "abstract_models.hpp"
#include "attributes.hpp"
#include "body/flow.hpp"
#include "checked_file.hpp"
#include "contracts/freshness.hpp"
#include "contracts/initialised.hpp"
#include "deferral.hpp"
#include "implied.hpp"
#include "invariants.hpp"
#include "jobs.hpp"
#include "program/whole_input.hpp"
#include "world/world.hpp"

namespace heapsum::lower {

namespace {

struct EntryName {
  std::string of, method, descriptor;
};

EntryName parts(const std::string& entry) {
  const std::size_t bracket = std::min(entry.find('('), entry.size());
  const std::size_t dot = entry.rfind('.', bracket);
  EntryName e;
  e.of = dot == std::string::npos ? "" : entry.substr(0, dot);
  std::ranges::replace(e.of, '.', '/');
  const std::size_t from = dot == std::string::npos ? 0 : dot + 1;
  e.method = entry.substr(from, bracket - from);
  e.descriptor = entry.substr(bracket);
  return e;
}

/// Where a program begins.
bool is_main(const EntryName& entry) {
  return entry.method == "main" &&
         (entry.descriptor.empty() || entry.descriptor == "([Ljava/lang/String;)V");
}

std::string listed(const std::vector<MethodPlace>& methods) {
  std::string all;
  for (const auto& [owner, m] : methods)
    all += fmt::format("{}{}{}", all.empty() ? "" : ", ", m->name, m->descriptor);
  return all.empty() ? "it has no methods" : "it has " + all;
}

Result<MethodPlace, std::string> find_entry(World& world, const std::string& entry) {
  const EntryName name = parts(entry);
  const Klass& k = world.hierarchy.find(name.of);
  if (k.file == nullptr) {
    if (!world.hierarchy.trouble().empty()) return Failure{world.hierarchy.trouble()};
    return Failure{
        fmt::format("heapsum: error: no class {} to start in\n  hint: -cp says where classes are\n",
                    classfile::java_name(name.of))};
  }
  std::vector<MethodPlace> found;
  for (const Klass* c = &k; c->file != nullptr && found.empty();
       c = &world.hierarchy.find(c->super))
    for (const classfile::Method* m : world.hierarchy.path().methods_named(*c->file, name.method))
      if ((name.descriptor.empty() || m->descriptor == name.descriptor) && m->code)
        found.push_back({c, m});
  if (found.empty())  // a default method
    if (const auto declared = world.hierarchy.method(name.of, name.method, name.descriptor))
      if (const auto m = selected_method(world.hierarchy, name.of, *declared); m && m->method->code)
        return *m;
  const auto is_bridge = [](const MethodPlace& m) { return m.method->flags.is_bridge(); };
  if (!std::ranges::all_of(found, is_bridge)) std::erase_if(found, is_bridge);
  // A private helper often has the name of the method that calls it.
  const auto is_private = [](const MethodPlace& m) { return m.method->flags.is_private(); };
  if (std::ranges::count_if(found, std::not_fn(is_private)) == 1) std::erase_if(found, is_private);
  if (found.size() == 1) return found[0];
  const std::string problem = found.empty() ? "no method with a body" : "several methods";
  if (found.empty())
    for (const classfile::Method& m : k.file->methods)
      if (!m.flags.is_synthetic() && !m.name.starts_with('<')) found.push_back({&k, &m});
  return Failure{fmt::format("heapsum: error: {} {} in class {}\n  hint: {}\n", problem,
                             name.method, classfile::java_name(name.of), listed(found))};
}

std::string refused(const syntax::Refusal& wrong) {
  const std::string hint = wrong.hint.empty() ? "" : fmt::format("  hint: {}\n", wrong.hint);
  return fmt::format("heapsum: error: --assume-method: {}\n{}", wrong.message, hint);
}

JavaNames names_of(World& world, const MethodPlace& entry, const std::string& of) {
  JavaNames names = world.java_names();
  names.entry_owner = of;
  const auto inherited =
      is_visibility_bridge(*entry.owner->file, *entry.method)
          ? world.hierarchy.method(entry.owner->super, entry.method->name, entry.method->descriptor)
          : std::nullopt;
  names.entry_declared_in = inherited.value_or(entry).owner->name;
  names.entry_method = entry.method->name;
  names.entry_descriptor = entry.method->descriptor;
  names.entry_is_static = entry.method->flags.is_static() || entry.method->name == "<init>";
  return names;
}

std::string without_object(const std::string& of) {
  return fmt::format(
      "heapsum: error: {} is abstract: there is no object to start with\n  hint: name a class "
      "below it\n",
      classfile::java_name(of));
}

std::string no_javalite(const syntax::Diagnostics& wrong, const Source& source) {
  std::string message;
  for (const Diagnostic& d : wrong)
    message +=
        fmt::format("{}:{}: error: the lowered program is not valid Javalite: {}\n",
                    source.file_at(d.where.begin), source.place(d.where.begin).line, d.message);
  return message;
}

/// The types of all expressions. What clauses call is pure, which was looked at in the bytecode.
Result<syntax::Program, syntax::Diagnostics> with_types(syntax::Program program) {
  for (syntax::Method& m : program.methods)
    if (m.contract.empty()) m.contract.pure = true;
  return syntax::check_types(std::move(program));
}

/// What is wrong, or nothing.
std::optional<std::string> apply(syntax::Program& program) {
  const auto checked = with_types(program);
  if (!checked) return no_javalite(checked.error(), program.source);
  const auto wrong = syntax::apply_contracts(program, checked.value(), {{}, true});
  if (!wrong) return {};
  return fmt::format("heapsum: error: {}\n", wrong->message);
}

/// Objects of the input are as the code of their classes leaves them, and that code is all that changes them.
bool begins_between_calls(const Start& start, const classfile::Method& entry) {
  return !start.is_main && start.unknown.empty() && start.by_contract.empty() &&
         (!entry.flags.is_private() || entry.flags.is_synthetic());
}

/// The analysis reads bytecode, which a contract or --unknown may replace.
bool lightens_invariants(const Start& start, const Wish& wish) {
  return !start.assumed.empty() && start.unknown.empty() && start.by_contract.empty() &&
         !wish.compares_versions && wish.bodies == Bodies::own;
}

/// A library may store nearly all of its classes in one field of type Object, and each program that reads the field then takes
/// seconds to lower. No search could try so many classes with little work, so it gets only a few of them, and a doubt.
/// Classes with little code are cheap, however many they are.
void limit_input_classes(World& world, const Wish& wish) {
  using enum InputClasses::Excess;
  constexpr std::uint64_t kFew = 20, kUsual = 200, kWorkOfClass = 20'000, kLittleCode = 20'000;
  if (world.budget.account == nullptr) return;
  if (wish.has_few_input_classes) return world.inputs.limit({kFew}, is_left_out);
  world.inputs.limit({kUsual + world.budget.account->most / kWorkOfClass, kLittleCode},
                     ends_lowering);
}

/// javac stores the outer object of an inner one in a field this$0, or this$1 one level deeper. The error that a null
/// element causes is excused.
std::optional<syntax::Keeps> for_java(std::optional<syntax::Keeps> keeps, const JavaNames& names) {
  if (!keeps) return keeps;
  for (const auto& [lowered, field] : names.fields)
    if (field.name.starts_with("this$")) keeps->outer_fields.insert(lowered);
  const std::string parameters = names.entry_descriptor.substr(0, names.entry_descriptor.find(')'));
  for (const char* element : {"Ljava/lang/Object;", "Ljava/lang/Comparable;"})
    keeps->may_excuse_errors |= parameters.find(element) != std::string::npos;
  return keeps;
}

/// Returns the assumptions in the models of Any.assume and its like. All others state facts about the input.
std::set<syntax::ExprId> assumptions_of_user(const syntax::Program& program,
                                             const JavaNames& names) {
  std::set<syntax::ExprId> all;
  for (const syntax::Method& m : program.methods)
    if (const auto owner = names.classes.find(program[m.owner].name);
        owner != names.classes.end() && !owner->second.starts_with("java/") &&
        may_be_lowered_as("assume", m.name))
      for (const syntax::ExprId e : syntax::subexpressions(program, m.body))
        if (std::holds_alternative<syntax::Assume>(program[e].node)) all.insert(e);
  return all;
}

void request_question(World& world, const Klass& owner) {
  for (const classfile::Method& m : owner.file->methods)
    if (m.name.starts_with(kQuestionPrefix)) world.methods.request({&owner, &m});
}

/// With the bodies that methods have, or with none. There is no result after the deadline, or with too many input classes.
std::optional<Result<OnDemand, std::string>> lowered(classfile::ClassPath& classes,
                                                     const Start& start, const Demand& demand,
                                                     Wish wish) {
  const bool is_raw = start.is_library_raw || classfile::is_of_the_runtime(parts(start.entry).of);
  const auto selection = is_raw ? models::Selection::required : models::Selection::all;
  World world(models::applied_to(
                  classes, demand.has_abstract_models ? models::Selection::abstract : selection),
              *start.facts, start.makes_stubs, !start.is_main, is_main(parts(start.entry)));
  world.answers.also(start.unknown);
  if (start.has_lawful_elements) world.elements.use(start.named_classes);
  if (std::string wrong = world.implementations.instead(start.implementations); !wrong.empty())
    return Failure{std::move(wrong)};
  if (start.makes_stubs) world.fields.pass_over();
  const bool has_inputs = start.makes_stubs || !start.is_main;
  // The search for inputs that satisfy an invariant cannot keep the parts of collections apart.
  if (start.makes_stubs || (has_inputs && start.assumed.empty()))
    world.kept.take_collections_as_built();
  if (start.is_library_raw) world.kept.leave_library_raw();
  if (start.input_use != InputUse::symbolic) world.ages.search_for_cycles();
  if (wish.bodies == Bodies::own) world.budget = demand.budget;
  if (start.makes_stubs && wish.bodies == Bodies::own) limit_input_classes(world, wish);
  world.compares_versions = wish.compares_versions;
  if (has_inputs && !wish.compares_versions) world.kept.build_views();
  world.by_contract = start.by_contract;
  world.serves_contracts = start.serves_contracts || !start.by_contract.empty();
  const auto entry = find_entry(world, start.entry);
  if (!entry) return Failure{entry.error()};
  if (begins_between_calls(start, *entry.value().method)) world.first_values.use();
  const std::string named = parts(start.entry).of;
  const bool needs_object = !entry.value().method->flags.is_static();
  const std::string of = needs_object ? world.stubs.with_objects(named) : named;
  if (of.empty() || (of != named && entry.value().method->name == "<init>"))
    return Failure{without_object(named)};
  for (const std::string& name : start.beside) world.classes.may_be_input(name);
  world.entry.enter(world.program, entry.value(), of);
  world.inputs.enter(entry.value(), of);
  if (start.makes_stubs && !wish.compares_versions) world.entry.follow_streams();
  if (start.makes_stubs)
    world.remarks.doubts.merge(world.assumed.open_obligations(*entry.value().method));
  std::vector<std::string> assumed;
  Invariants invariants(world);
  for (const std::string& invariant : start.assumed) {
    // Of several overloads, the one without parameters is the invariant, and the others are its recursions.
    auto place = find_entry(world, invariant);
    const bool is_recursion = place && !place.value().method->flags.is_static() &&
                              !place.value().method->type->parameters.empty();
    if ((!place || is_recursion) && parts(invariant).descriptor.empty())
      for (const char* descriptor : {"()Z", "()V"})
        if (const auto plain = find_entry(world, invariant + descriptor);
            plain && !plain.value().method->flags.is_static())
          place = plain;
    if (!place) return Failure{place.error()};
    invariants.add(place.value());
    assumed.push_back(world.entry.asked(place.value(), parts(invariant).of));
  }
  request_question(world, *entry.value().owner);
  Deferral deferral(demand, world.program);
  if (wish.has_few_input_classes) deferral.count_tiny_methods();
  wish.is_deferred = [&](const Job& job) {
    // A comparison has to know each edit that the entry can reach.
    if (wish.compares_versions && !classfile::is_of_the_runtime(job.place.owner->name))
      return false;
    return deferral.is_deferred(job);
  };
  AbstractModels abstract;
  if (demand.has_abstract_models)
    wish.on_job = [&](const Job& job) { note_primitive(job, abstract); };
  else if (!is_raw && lightens_invariants(start, wish))
    invariants.lighten_in(wish, entry.value());
  if (const auto wrong = lower_all(world, wish)) return Failure{*wrong};
  JavaNames::ForKeeps for_keeps;
  if (start.keeps && !demand.has_abstract_models && needs_object &&
      (has_own_throw(world) || classfile::is_of_the_runtime(named))) {
    for_keeps = request_new_object(world, named);
    wish.after_jobs = {};
    if (const auto wrong = lower_all(world, wish)) return Failure{*wrong};
  }
  if (world.is_late()) return {};
  world.keys.add_answers();
  world.instantiations.add_methods();
  world.fitting.add_comparable(
      [&](const auto& type, const Klass& k) { return world.generics.excludes(type, k); });
  world.earlier_calls.add_bodies();
  world.elements.settle();
  JavaNames names = names_of(world, entry.value(), named);
  names.for_keeps = std::move(for_keeps);
  if (demand.has_abstract_models)
    names.abstract_models = completed(std::move(abstract), world, is_raw);
  const auto printing = world.printing();
  const Freshness freshness(world);
  world.finish();
  if (!world.hierarchy.trouble().empty()) return Failure{world.hierarchy.trouble()};
  syntax::Program program = std::move(world.program);
  program.source = Source(start.entry, world.places.take_lines());
  except_initialised(world, names, program);
  freshness.note_allocations(names, program);
  if (!start.by_contract.empty())
    if (auto wrong = apply(program)) return Failure{*std::move(wrong)};
  world.entry.start_with_new(program);
  if (start.input_use == InputUse::counted)
    names.facts_of_whole_input = assume_facts_of_whole_input(program, world.kept.readers());
  if (start.keeps) drop_unused_elements(names);
  if (auto wrong = add_implied({world, start, names, entry.value()}, program, assumed))
    return Failure{*std::move(wrong)};
  if (const auto wrong =
          syntax::assume_all(program, assumed, start.unfit, for_java(start.keeps, names)))
    return Failure{refused(*wrong)};
  world.entry.start_fresh(program);
  program.entry_called = parts(start.entry).method;
  if (world.is_late()) return {};
  const Source source = program.source;
  auto checked = syntax::check_types(std::move(program));
  if (!checked) return Failure{no_javalite(checked.error(), source)};
  program = with_attributes(std::move(checked).value());
  invariants.mark_pure(program);
  if (start.keeps) program.keeping.own_assumptions = assumptions_of_user(program, names);
  // The search for inputs that satisfy an invariant knows no regions.
  if (assumed.empty()) world.elements.separate(program, names);
  return OnDemand{
      {std::move(program), world.remarks.take_unsupported(), printing, std::move(names)},
      deferral.take()};
}

}  // namespace

bool has_objects(classfile::ClassPath& classes, const std::string& internal_name) {
  assumptions::Facts none(classes, {}, {});
  return !World(classes, none, false, true, false).stubs.with_objects(internal_name).empty();
}

std::shared_ptr<assumptions::Facts> facts_for(classfile::ClassPath& classes, const Start& start,
                                              const Budget& budget) {
  std::vector<std::string> seeds{parts(start.entry).of};
  for (const std::string& invariant : start.assumed) seeds.push_back(parts(invariant).of);
  seeds.insert(seeds.end(), start.beside.begin(), start.beside.end());
  return std::make_shared<assumptions::Facts>(classes, seeds, parts(start.entry).method, budget);
}

Result<OnDemand, std::string> lower_on_demand(classfile::ClassPath& classes, Start start,
                                              const Demand& demand) {
  const auto facts = start.facts == nullptr ? facts_for(classes, start, {}) : nullptr;
  if (facts) start.facts = facts.get();
  auto whole = lowered(classes, start, demand, {start.keeps_output, Bodies::own});
  if (!whole && !demand.budget.is_expired()) {
    Wish wish{start.keeps_output, Bodies::own};
    wish.has_few_input_classes = true;
    whole = lowered(classes, start, demand, std::move(wish));
  }
  return whole ? *std::move(whole)
               : *lowered(classes, start, demand, {start.keeps_output, Bodies::left_out});
}

Result<Lowered, std::string> lower(classfile::ClassPath& classes, const Start& start) {
  auto whole = lower_on_demand(classes, start, {{start.deadline}});
  if (!whole) return Failure{whole.error()};
  return std::move(whole).value().lowered;
}

Result<WithOrigins, std::string> lower_with_origins(classfile::ClassPath& classes,
                                                    const Start& start, const Demand& demand) {
  std::map<syntax::MethodId, MethodOrigin> origins;
  Wish wish{start.keeps_output, Bodies::own};
  wish.compares_versions = true;
  wish.on_job = [&](const Job& job) {
    const classfile::Method& m = *job.place.method;
    origins[job.id] = {job.place.owner->name, std::string(m.name), std::string(m.descriptor)};
  };
  auto whole = lowered(classes, start, demand, wish);
  if (!whole && !demand.budget.is_expired()) {
    origins.clear();
    wish.has_few_input_classes = true;
    whole = lowered(classes, start, demand, std::move(wish));
  }
  if (!whole) return Failure{std::string("heapsum: error: --timeout left no time to lower it\n")};
  if (!*whole) return Failure{whole->error()};
  OnDemand made = std::move(*whole).value();
  return WithOrigins{std::move(made.lowered), std::move(origins), std::move(made.deferred)};
}

bool is_interrupt_flag(std::string_view field) { return field.ends_with(".interrupt-toggled!"); }

std::string block_label(classfile::Pc pc) { return label(pc); }

}  // namespace heapsum::lower
