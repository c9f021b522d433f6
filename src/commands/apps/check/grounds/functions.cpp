// SPDX-License-Identifier: Apache-2.0
#include "functions.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/apps/check/generated.hpp>
#include <heapsum/assumptions/facts.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/closure/closure.hpp>
#include <heapsum/drivers/relays.hpp>

namespace heapsum::check {
namespace {

constexpr std::size_t kMostRelays = 32, kSharesOfRelays = 4;

/// An entry that is a function, and that fails.
struct FailingFunction {
  std::size_t at;
  std::vector<assumptions::Exit> exits;  // empty: callers may get it in other ways
  bool is_speculative;
};

const void* member_of(const auto& exit) {
  return exit.method != nullptr ? static_cast<const void*>(exit.method) : exit.field;
}

bool may_wrap_function(const classfile::FieldType& type) {
  return type.class_name == "java/lang/Iterable" ||
         analysis::is_in(type.class_name, "java/util/", "Comparator *terator function/* stream/*");
}

class Relays {
 public:
  explicit Relays(const programs::Project& project)
      : project_(project),
        api_(project.class_path(), project.classes(), callers::Access::package,
             project.all_classes()) {}

  void add(const callers::Producer& p) {
    if (names_.size() >= kMostRelays || names_.contains(member_of(p))) return;
    const std::string package = callers::package_of(p.owner->name);
    const std::string name =
        fmt::format("{}{}HeapsumRelay{}", package, package.empty() ? "" : "/", names_.size());
    if (const auto bytes = drivers::relay_class(api_, p, name)) {
      write_file(fmt::format("{}/{}.class", folder_.path(), name), *bytes);
      names_.emplace(member_of(p), classfile::java_name(name));
    }
  }

  /// Any method of the file may be the one that hands out a function.
  void add_all_of(const std::string& owner) {
    for (const classfile::ClassFile* c : api_.nest(classfile::top_level(owner)))
      for (const classfile::Method& m : c->methods)
        if (m.type->returns && api_.is_open(*c, m, callers::package_of(owner)))
          add({c, &m, nullptr, {}});
  }

  void check(Settings how, task::Clock::time_point begin) {
    if (names_.empty()) return;
    std::vector<std::string> classes;
    classes.reserve(names_.size());
    for (const auto& [member, name] : names_) classes.push_back(name);
    std::ranges::sort(classes);
    how.scans = nullptr;
    how.has_built_inputs = false;
    how.accepted.calls = false;
    how.failing.reset();
    how.calls.reset();
    how.on_defect = {};
    how.on_interim = {};
    how.on_progress = {};
    how.how.budget.divide_work(kSharesOfRelays);
    auto listed = programs::list_targets(
        beside_project(project_, folder_.path(), project_.place().class_path, classes), "",
        how.how.budget.timeout_seconds);
    if (!listed) return;
    programs::TargetList list = std::move(listed).value();
    list.took = task::Clock::now() - begin;
    if (auto found = judged(list, how, {}, nullptr)) found_ = std::move(found).value();
  }

  [[nodiscard]] bool reproduce(const verdict::Confirmed& failure) const {
    return failure.defect.cause && std::ranges::any_of(found_.defects, [&](const auto& d) {
             return d.cause &&
                    closure::site_of(*d.cause) == closure::site_of(*failure.defect.cause);
           });
  }

  /// Returns the table that the relays give a function; none unless all of them pass.
  std::optional<verdict::Table> proof(const std::vector<assumptions::Exit>& exits,
                                      const std::string& entry) {
    verdict::Searched search;
    std::set<std::string> members;
    for (const assumptions::Exit& exit : exits) {
      const auto name = names_.find(member_of(exit));
      const auto row = std::ranges::find_if(found_.methods, [&](const report::MethodCheck& m) {
        return name != names_.end() && ("." + name->second + ".relay").ends_with("." + m.entry);
      });
      if (row == found_.methods.end() || row->verdict > report::Verdict::within_bounds ||
          has_state(exit))
        return {};
      if (search.gaps.empty()) search.row = *row;
      if (row->verdict != report::Verdict::safe) search.gaps = {{.is_accepted = true}};
      members.insert(fmt::format("{}.{}", classfile::java_name(exit.owner->name),
                                 exit.method != nullptr ? exit.method->name : exit.field->name));
    }
    if (members.empty()) return {};
    search.row.entry = entry;
    search.row.unreached.clear();
    verdict::Table table;
    table.add(std::move(search));
    table.add(verdict::Note{
        fmt::format("callers run it only through what {} gives them", fmt::join(members, " or "))});
    return table;
  }

  [[nodiscard]] const std::set<report::TrustedFact>& trusted() const {
    return found_.grounds.trusted;
  }

 private:
  /// A relay makes one call, at once. That covers later calls only if nothing that the wrapper or its functions use can change.
  bool has_state(const assumptions::Exit& exit) {
    const classfile::Method* maker =
        exit.method != nullptr ? exit.method : callers::declared_method(*exit.owner, "<clinit>()V");
    const auto can_change = [](const classfile::FieldType& type) {
      return type.is_array() || (type.is_reference() && !callers::is_plain_value(type.class_name));
    };
    if (maker == nullptr || std::ranges::any_of(maker->type->parameters, can_change)) return true;
    analysis::CallGraph& code = api_.calls();
    const std::vector<classfile::MethodPlace> reached =
        code.reached({api_.place(*exit.owner, *maker)}).found;
    const auto is_reached = [&](const classfile::Method* m) {
      return std::ranges::count(reached, m, &classfile::MethodPlace::method) > 0;
    };
    std::vector<classfile::MethodPlace> bodies;
    for (const analysis::Function* function : code.functions()) {
      if (!is_reached(function->at.in.method)) continue;
      if (!code.operands(function->at).empty()) return true;
      std::ranges::copy(code.bodies(*function->target, function->call), std::back_inserter(bodies));
    }
    for (const std::string& name : own_effects(code, reached).allocated)
      if (code.is_own(name))
        for (const auto& [c, m] : api_.methods(*api_.find(name)))
          if (!m->name.starts_with('<')) bodies.push_back(api_.place(*c, *m));
    const analysis::Reach without_initializers{
        analysis::kAllEdges.without({analysis::Edge::initializer})};
    if (!own_effects(code, code.reached(bodies, without_initializers).found).writes.empty())
      return true;
    bodies.push_back(api_.place(*exit.owner, *maker));
    const analysis::Effects all =
        own_effects(code, code.reached(bodies, without_initializers).found);
    const auto is_mutable = [&](const analysis::FieldAccess& access) {
      const classfile::Field& f = *access.place.field;
      return &f != exit.field && (!f.flags.is_final() || can_change(f.type));
    };
    // A source that the method stores can change later. An initializer stores its other constants too.
    return std::ranges::any_of(all.reads, is_mutable) ||
           (exit.method != nullptr && std::ranges::any_of(all.writes, is_mutable));
  }

  const programs::Project& project_;
  callers::Api api_;
  cage::Scratch folder_ = cage::temporary_folder();
  std::map<const void*, std::string> names_{};  // of the classes, by the member that they relay
  report::CheckFindings found_{};
};

/// It is the body of a lambda, the target of a method reference, or a method of a class that implements a function of the JDK.
bool is_of_function(const programs::Project& project, const programs::Entry& entry) {
  const classfile::ClassFile& c = *project.class_path().find(entry.owner).value();
  const classfile::Method* m = callers::declared_method(c, entry.method);
  return (m != nullptr && (m->flags.is_private() || m->flags.is_static())) ||
         std::ranges::any_of(c.interfaces, [](std::string_view name) {
           return analysis::is_in(name, "java/util/", "Comparator function/*");
         });
}

std::vector<FailingFunction> failing_functions(const programs::TargetList& list,
                                               const std::vector<CheckedMethod>& checked) {
  std::vector<FailingFunction> all;
  for (std::size_t at = 0; at < checked.size(); ++at) {
    const programs::Entry& entry = list.methods[at];
    const std::vector<verdict::Confirmed>& failures = checked[at].table.confirmed();
    if (failures.empty() ||
        std::ranges::any_of(failures, [](const auto& f) { return !f.defect.made_by.empty(); }))
      continue;
    FailingFunction one{at, {}, list.speculative.contains(entry)};
    const auto file = list.project->class_path().find(entry.owner);
    const classfile::Method* m = file && file.value() != nullptr
                                     ? callers::declared_method(*file.value(), entry.method)
                                     : nullptr;
    if (m != nullptr && list.project->wanted().entry.empty() &&
        (m->flags.is_private() || !callers::is_nameable(*file.value())))
      one.exits =
          list.project->subject(classfile::top_level(entry.owner))->facts().exits_of_wrapped(*m);
    if (one.is_speculative || !one.exits.empty()) all.push_back(std::move(one));
  }
  return all;
}

}  // namespace

std::set<report::UncheckedMethod> wrapped_references(const programs::Project& project) {
  std::set<report::UncheckedMethod> all;
  classfile::Hierarchy classes(project.class_path(), analysis::no_built_in);
  analysis::Code code(classes, project.classes());
  for (const analysis::Function* function : code.functions()) {
    const classfile::Method& in = *function->at.in.method;
    const auto is_open_wrapper = [](const classfile::Field& f) {
      return !f.flags.is_private() && may_wrap_function(f.type);
    };
    const bool may_leave = in.name.starts_with('<')
                               ? std::ranges::any_of(function->at.file().fields, is_open_wrapper)
                               : in.type->returns && may_wrap_function(*in.type->returns);
    if (may_leave && classfile::is_of_the_runtime(function->target->owner.name))
      all.insert({fmt::format("{}::{}", classfile::java_name(function->target->owner.name),
                              function->target->name == "<init>" ? "new" : function->target->name),
                  "callers run it through a returned object"});
  }
  return all;
}

std::set<report::TrustedFact> judge_functions(const Supply& supply, const Settings& settings,
                                              task::Clock::time_point begin,
                                              std::vector<CheckedMethod>& checked) {
  const programs::TargetList& list = supply.list();
  const std::vector<FailingFunction> functions = failing_functions(list, checked);
  if (functions.empty()) return {};
  Relays relays(*list.project);
  for (const FailingFunction& one : functions)
    for (const assumptions::Exit& exit : one.exits)
      relays.add({exit.owner, exit.method, exit.field, {}});
  for (const FailingFunction& one : functions)
    if (one.exits.empty()) relays.add_all_of(list.methods[one.at].owner);
  relays.check(settings, begin);
  std::set<report::TrustedFact> trusted;
  for (const FailingFunction& one : functions) {
    verdict::Table& table = checked[one.at].table;
    const std::string entry = table.row().entry;
    if (std::ranges::any_of(table.confirmed(), std::bind_front(&Relays::reproduce, &relays)))
      continue;
    if (auto proof = relays.proof(one.exits, entry)) {
      table = *std::move(proof);
      trusted = relays.trusted();
    } else if (one.is_speculative) {
      table = verdict::unexplored(
          entry,
          fmt::format("it fails at {} on some input, but no caller is known to get this {}",
                      report::shown(table.confirmed().front().defect.where),
                      is_of_function(*list.project, list.methods[one.at]) ? "function" : "object"));
    }
  }
  return trusted;
}

}  // namespace heapsum::check
