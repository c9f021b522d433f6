// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/branches.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::calls {

using classfile::Opcode;

namespace {

/// Returns the names of each branch of the instruction.
std::vector<std::vector<std::string>> names_at(const classfile::Instruction& i,
                                               const std::string& site) {
  const auto* choice = std::get_if<classfile::Switch>(&i.operand);
  if (choice == nullptr) return {{site + "j"}, {site + "f"}};
  std::map<classfile::Pc, std::vector<std::string>> by_target{{choice->otherwise, {site + "d"}}};
  for (const classfile::SwitchCase& one : choice->cases)
    by_target[one.target].push_back(fmt::format("{}={}", site, one.key));
  std::vector<std::vector<std::string>> all;
  all.reserve(by_target.size());
  for (const auto& [target, names] : by_target) all.push_back(names);
  return all;
}

std::string goal_at(const classfile::MethodPlace& m) {
  return fmt::format("{}.{}{}", m.owner->name, m.method->name, m.method->descriptor);
}

std::vector<Write> writes_behind(callers::Api& api, const std::string& of_class) {
  constexpr std::size_t kMostMethods = 1000;
  std::vector<classfile::MethodPlace> methods;
  for (const classfile::ClassFile* c : api.nest(of_class))
    for (const auto& [owner, m] : api.methods(*c)) methods.push_back(api.place(*owner, *m));
  // An override in another class runs only on an object of that class, which has tests of its own.
  const analysis::Reach how{
      {analysis::Edge::direct, analysis::Edge::lambda},
      methods.size() + kMostMethods,
      [&](const analysis::Target& target) { return api.calls().is_own(target.to.owner->name); }};
  std::vector<Write> all;
  for (const classfile::MethodPlace& m : api.calls().reached(methods, how).found) {
    std::size_t number = 0;
    const analysis::Effects own = own_effects(api.calls(), {m});
    const bool copies = std::ranges::any_of(own.foreign_calls, [](const auto& call) {
      return call.second->name == "arraycopy" || (call.second->owner.name == "java/util/Arrays" &&
                                                  call.second->name.starts_with("copyOf"));
    });
    if ((copies || !own.element_stores.empty()) && !m.method->name.starts_with('<'))
      all.push_back({goal_at(m) + "#wa"});
    for (const auto& [at, f] : own.writes)
      if (!f.field->flags.is_static() && !m.method->name.starts_with('<') &&
          !at.field().owner.name.starts_with("java/"))
        all.push_back({fmt::format("{}#w{}", goal_at(m), number++),
                       std::string(at.file().source_file.value_or(m.owner->name)),
                       std::string(f.field->name),
                       m.method->code->line_of(at.instruction().pc).value_or(0)});
  }
  return all;
}

bool is_decision(Opcode op) {
  return is_within(op, Opcode::ifeq, Opcode::if_acmpne) ||
         is_within(op, Opcode::ifnull, Opcode::ifnonnull) ||
         is_within(op, Opcode::tableswitch, Opcode::lookupswitch);
}

/// The call begins a stream, or may change the number of its elements. StreamSizes.java has the same test.
bool is_counted_stream(const classfile::MethodRef& call) {
  const std::string_view result = call.descriptor.substr(call.descriptor.find(')') + 1);
  return call.owner.name.starts_with("java/") && result.starts_with("Ljava/util/stream/") &&
         result.ends_with("Stream;") &&
         analysis::is_among(call.name, "stream filter flatMap distinct");
}

}  // namespace

std::set<std::uint32_t> lines_run(const classfile::MethodPlace& method, const Goals& goals) {
  const classfile::Code& code = method.method->code.value();
  const std::string name = goal_at(method);
  std::set<classfile::Pc> entered, handlers;
  if (goals.contains(name)) entered.insert(0);
  for (const classfile::ExceptionHandler& h : code.handlers)
    if (h.catch_type.value_or(classfile::kThrowable) != classfile::kThrowable &&
        handlers.insert(h.handler_pc).second &&
        goals.contains(fmt::format("{}#h{}", name, handlers.size() - 1)))
      entered.insert(h.handler_pc);
  std::size_t sites = 0;
  for (const classfile::Instruction& i : code.instructions) {
    if (!is_decision(i.opcode)) continue;
    const auto take = [&, site = sites++](const std::string& branch, classfile::Pc to) {
      if (goals.contains(fmt::format("{}#{}{}", name, site, branch))) entered.insert(to);
    };
    if (const auto* choice = std::get_if<classfile::Switch>(&i.operand)) {
      take("d", choice->otherwise);
      for (const classfile::SwitchCase& one : choice->cases)
        take(fmt::format("={}", one.key), one.target);
    } else {
      take("j", targets(i).at(0));
      take("f", std::next(&i)->pc);
    }
  }
  std::set<std::uint32_t> lines;
  for (std::vector<classfile::Pc> open(entered.begin(), entered.end()); !open.empty();) {
    const classfile::Instruction& i = code.instructions[code.index_of(open.back())];
    open.pop_back();
    lines.insert(code.line_of(i.pc).value_or(0));
    if (is_decision(i.opcode)) continue;
    std::vector<classfile::Pc> next = targets(i);
    if (goes_on(i)) next.push_back(std::next(&i)->pc);
    for (const classfile::Pc pc : next)
      if (entered.insert(pc).second) open.push_back(pc);
  }
  return lines;
}

bool Branch::is_among(const Goals& goals) const {
  return std::ranges::any_of(names, [&](const std::string& name) { return goals.contains(name); });
}

/// A report asks for branches after the Api is gone, so the graph has a hierarchy of its own.
struct Branches::Nest {
  Nest(classfile::ClassPath& path, std::vector<std::string> classes)
      : hierarchy(path, analysis::no_built_in), calls(hierarchy, std::move(classes)) {}

  classfile::Hierarchy hierarchy;
  analysis::CallGraph calls;
  std::map<std::string, classfile::MethodPlace> methods{};
};

Branches::Branches(callers::Api& api, const std::string& of_class) {
  std::vector<std::string> classes;
  for (const classfile::ClassFile* c : api.nest(of_class)) classes.emplace_back(c->name);
  nest_ = std::make_shared<Nest>(api.hierarchy().path(), std::move(classes));
  for (const classfile::MethodPlace& m : nest_->calls.methods())
    if (m.method->name != "<clinit>") add(m);
  writes_ = writes_behind(api, of_class);
}

void Branches::add(const classfile::MethodPlace& place) {
  const classfile::ClassFile& c = *place.owner->file;
  const classfile::Method& m = *place.method;
  const std::string method = goal_at(place);
  nest_->methods.emplace(method, place);
  const bool is_generated = m.flags.is_synthetic() && !m.name.starts_with("lambda$");
  bool is_assertion_flag = false;
  std::size_t sites = 0, streams = 0;
  for (const classfile::Instruction& i : m.code->instructions) {
    if (is_within(i.opcode, Opcode::invokevirtual, Opcode::invokeinterface) &&
        is_counted_stream(called(c, i))) {
      for (const int size : {0, 1, 2})
        others_.push_back({method, 0, {fmt::format("{}#s{}={}", method, streams, size)}});
      ++streams;
    }
    if (is_decision(i.opcode))
      for (auto& names : names_at(i, fmt::format("{}#{}", method, sites++)))
        if (!is_generated && !is_assertion_flag)
          all_.push_back({method, m.code->line_of(i.pc).value_or(0), std::move(names)});
    is_assertion_flag =
        i.opcode == Opcode::getstatic && field_of(c, i).name == classfile::kAssertionsOff;
  }
  std::set<classfile::Pc> handlers;
  for (const classfile::ExceptionHandler& h : m.code->handlers)
    if (h.catch_type.value_or(classfile::kThrowable) != classfile::kThrowable &&
        handlers.insert(h.handler_pc).second)
      others_.push_back({method, 0, {fmt::format("{}#h{}", method, handlers.size() - 1)}});
}

Goals Branches::methods_behind(const Goals& goals) const {
  Goals reached;
  if (!nest_) return reached;
  std::vector<classfile::MethodPlace> roots;
  for (const std::string& goal : goals)
    if (const auto at = nest_->methods.find(goal); at != nest_->methods.end())
      roots.push_back(at->second);
  const auto is_inside = [&](const analysis::Target& target) {
    return nest_->calls.is_own(target.to.owner->name);
  };
  for (const classfile::MethodPlace& m :
       nest_->calls.reached(roots, {.edges = analysis::kEvidentCalls, .admits = is_inside}).found)
    reached.insert(goal_at(m));
  return reached;
}

bool Branches::are_all_met(const Goals& goals, const Goals& met) const {
  const Goals reached = methods_behind(goals);
  const auto is_met = [&](const Branch& b) {
    return !reached.contains(b.method) || b.is_among(met);
  };
  return std::ranges::all_of(all_, is_met) && std::ranges::all_of(others_, is_met);
}

std::vector<Branch> Branches::behind(const Goals& goals) const {
  const Goals reached = methods_behind(goals);
  std::vector<Branch> found;
  for (const Branch& branch : all_)
    if (reached.contains(branch.method)) found.push_back(branch);
  return found;
}

}  // namespace heapsum::calls
