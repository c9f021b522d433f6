// SPDX-License-Identifier: Apache-2.0
#include "audit.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/analysis/obligations.hpp>
#include <heapsum/assumptions/facts.hpp>
#include <heapsum/callers/api.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::check {
namespace {

using classfile::MethodPlace;

programs::Entry entry_for(const MethodPlace& m) {
  return {m.owner->name, std::string(m.method->name).append(m.method->descriptor)};
}

/// The method is a constructor that calls none of the program, and has no other instruction that may throw.
bool only_stores_arguments(analysis::CallGraph& code, const MethodPlace& m) {
  using classfile::Opcode;
  if (m.method->name != "<init>") return false;
  std::set<std::size_t> stores;
  for (const auto& [at, field] : own_effects(code, std::vector{m}).writes)
    if (!field.field->flags.is_static()) stores.insert(at.index);
  return std::ranges::all_of(analysis::points_of(m), [&](const analysis::Point& at) {
    return at.op() < Opcode::iaload || stores.contains(at.index) || at.op() == Opcode::return_ ||
           (at.op() == Opcode::invokespecial &&
            classfile::is_of_the_runtime(at.called().owner.name));
  });
}

class Audit {
 public:
  explicit Audit(Supply& supply)
      : supply_(supply),
        project_(*supply.list().project),
        api_(project_.class_path(), project_.classes(), callers::Access::package) {}

  /// Returns the omissions in the code that one entry runs.
  std::set<std::string> of_entry(std::size_t at, const lower::JavaNames& java) {
    std::set<std::string> all;
    const std::vector<MethodPlace> methods = explored(java);
    if (!java.grounds.trusted.contains(assumptions::Trust::assertions))
      for (const MethodPlace& m : methods)
        if (assertion_effects(api_.calls(), m, {analysis::Edge::direct}).found)
          all.insert(
              fmt::format("an assertion of {} has effects, and the run without -ea was not checked",
                          java_name(m)));
    if (!java.grounds.trusted.contains(assumptions::Trust::lawful_elements)) return all;
    std::set<const classfile::Field*> seen;
    for (const auto& [point, f] : own_effects(api_.calls(), methods).reads)
      if (f.field->type.class_name == classfile::kObject && !f.field->flags.is_static() &&
          seen.insert(f.field).second)
        for (const std::string& name : stored_classes(api_.calls(), *f.field))
          if (classfile::top_level(name) == classfile::top_level(f.owner->name) &&
              is_never_an_element(at, name))
            all.insert(
                fmt::format("the code stores objects of {} in {}, and no input has one there",
                            classfile::java_name(name), f.field->name));
    return all;
  }

  /// Starts from every method and lambda of the class files, and returns those for which nothing accounts.
  std::set<programs::Entry> unaccounted(const std::set<programs::Entry>& entries) {
    // With --inputs built, the search of states has its own audit of the objects that it hands out.
    const bool has_states = entries.size() > supply_.size();
    std::set<programs::Entry> all;
    if (!project_.has_all_entries()) return all;
    std::set<const classfile::Method*> ran, handed, inherited;
    for (const programs::Target& target : supply_.outlines().methods)
      if (java_of(target))
        ran.insert(java_of(target)->reached.begin(), java_of(target)->reached.end());
    for (const analysis::HandedOut& object : handed_out(api_.calls()))
      for (const MethodPlace& m : object.methods) handed.insert(m.method);
    for (const MethodPlace& m : inherited_from_hidden(api_.calls())) inherited.insert(m.method);
    for (const MethodPlace& m : api_.calls().methods()) {
      if (!m.method->code || entries.contains(entry_for(m)) ||
          !programs::can_fail(*m.owner->file, *m.method) || only_stores_arguments(api_.calls(), m))
        continue;
      const auto subject = project_.subject(classfile::top_level(m.owner->name));
      // Contracts and a symbolic main say themselves what is to be checked.
      if (subject->has_contracts() || subject->is_symbolic_main()) continue;
      if (subject->is_of_invariant(*m.owner->file, *m.method)) continue;
      const bool is_for_callers = inherited.contains(m.method) || is_named_by_callers(m);
      const bool may_be_reached =
          is_behind_object(m) ? handed.contains(m.method) || (!has_states && may_leave(m, ran))
                              : handed.contains(m.method) && m.method->flags.is_private();
      if (is_for_callers || (may_be_reached && !subject->facts().is_confined(*m.method)))
        all.insert(entry_for(m));
    }
    return all;
  }

 private:
  /// That a method has run says nothing about a caller's arguments. It only accounts for the calls that the JDK makes, since those
  /// are explored with it. A lambda exists only if the method that creates it has run.
  bool may_leave(const MethodPlace& m, const std::set<const classfile::Method*>& ran) {
    if (m.method->name.starts_with("lambda$"))
      return !ran.contains(m.method) &&
             std::ranges::any_of(api_.calls().calls(*m.method), [&](const analysis::Point& at) {
               return ran.contains(at.in.method);
             });
    return is_exposed(m, analysis::ExposedTo::callers) ||
           (!ran.contains(m.method) && is_exposed(m, analysis::ExposedTo::others));
  }

  bool is_exposed(const MethodPlace& m, analysis::ExposedTo to) {
    if (!exposed_.contains(to)) exposed_[to] = exposed_methods(api_.calls(), to);
    return exposed_[to].contains(m.method);
  }

  /// The methods that javac adds to an enum or a record have no line of the user's.
  bool is_named_by_callers(const MethodPlace& m) {
    const classfile::Method& method = *m.method;
    const classfile::ClassFile& c = *m.owner->file;
    const bool is_generated =
        method.flags.is_synthetic() ||
        (c.flags.is_enum() && analysis::is_among(method.name, "values valueOf <init>")) ||
        (c.super_name == "java/lang/Record" && method.flags.is_final() &&
         analysis::is_among(method.name, "equals hashCode toString"));
    return api_.calls().is_nameable(*m.owner) && !method.flags.is_private() && !is_generated &&
           method.name != "<clinit>";
  }

  /// A caller can run it only on a function or an object whose class it cannot name.
  bool is_behind_object(const MethodPlace& m) {
    const classfile::Method& method = *m.method;
    if (method.name.starts_with("lambda$")) return true;
    const auto declares = [&](const classfile::Klass* type) {
      return (!api_.calls().is_own(type->name) || api_.calls().is_nameable(*type)) &&
             std::ranges::count(type->file->methods, method.name, &classfile::Method::name) > 0;
    };
    return !api_.calls().is_nameable(*m.owner) && !method.flags.is_static() &&
           !method.flags.is_private() && !method.flags.is_synthetic() &&
           !method.name.starts_with('<') &&
           std::ranges::any_of(api_.hierarchy().above_of(m.owner->name), [&](const auto* type) {
             return type->file == nullptr || declares(type);
           });
  }

  std::vector<MethodPlace> explored(const lower::JavaNames& java) {
    std::vector<MethodPlace> all;
    for (const auto& [lowered, name] : java.classes) {
      const classfile::Klass& k = api_.hierarchy().find(name);
      if (k.file == nullptr) continue;
      const std::vector<classfile::Method>& methods = k.file->methods;
      const auto end = java.reached.lower_bound(methods.data() + methods.size());
      for (auto m = java.reached.lower_bound(methods.data()); m != end; ++m)
        all.push_back({&k, *m});
    }
    return all;
  }

  bool is_never_an_element(std::size_t at, const std::string& name) {
    const auto target = supply_.of(at).code({});
    return !target ||
           std::ranges::any_of(target.value()->program.classes, [&](const syntax::Class& c) {
             const auto& classes = java_of(*target.value())->classes;
             return !c.never_as.empty() && classes.contains(c.name) && classes.at(c.name) == name;
           });
  }

  Supply& supply_;
  const programs::Project& project_;
  callers::Api api_;
  std::map<analysis::ExposedTo, std::set<const classfile::Method*>> exposed_{};
};

}  // namespace

void audit(Supply& supply, const programs::TargetList& all, std::vector<verdict::Table>& tables) {
  const auto passes = [](const verdict::Table& table) {
    return table.gate() <= report::Verdict::within_bounds;
  };
  if (!supply.list().project || !supply.list().left_out.empty() ||
      !std::ranges::all_of(tables, passes))
    return;
  Audit code(supply);
  for (std::size_t at = 0; at < supply.size(); ++at)
    if (const auto& java = java_of(supply.outlines().methods[at]))
      for (const std::string& sentence : code.of_entry(at, *java))
        tables[at].add(report::Gap{report::Gap::Kind::missing_input, sentence});
  // Only --inputs built gets here with methods that were left out, and its search has run them.
  for (const programs::Entry& entry : code.unaccounted({all.methods.begin(), all.methods.end()}))
    if (std::ranges::count(all.left_out, entry.shown(), &programs::LeftOut::entry) == 0)
      tables.push_back(
          verdict::unexplored(entry.shown(), "a caller can run it, and it was not checked"));
}

}  // namespace heapsum::check
