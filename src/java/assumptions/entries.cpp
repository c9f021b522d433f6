// SPDX-License-Identifier: Apache-2.0
// The ways into the program beside its non-private methods on objects of their own class.
#include <fmt/format.h>

#include <heapsum/analysis/obligations.hpp>
#include <heapsum/classfile/overriding.hpp>

#include "escape/confinement.hpp"
#include "parts.hpp"

namespace heapsum::assumptions {

namespace {

using Methods = std::set<const classfile::Method*>;

/// Returns the objects that the method returns, and those in them whose type its result type names.
std::set<SiteId> results_of(OwnCode& code, Escape& escape, const OwnMethod& m) {
  const std::string_view signature = m.place.method->signature.value_or(m.place.method->descriptor);
  const std::string_view result = signature.substr(signature.rfind(')') + 1);
  Sites returned;
  for (At at{&m, 0}; at.index < m.code().size(); ++at.index)
    if (at.op() == classfile::Opcode::areturn)
      std::ranges::copy(escape.operand(at, 0), std::back_inserter(returned));
  std::set<SiteId> all = escape.with_contents(returned);
  const std::string type = returned.empty() ? "" : name_of(*m.place.method->type->returns);
  std::erase_if(all, [&](SiteId id) {
    // The points-to graph has no types: the JDK may return whatever it was given.
    const bool is_result = type != kObject && std::ranges::count(returned, id) > 0 &&
                           code.hierarchy().is_below(escape.site(id).type, type);
    return !is_result && !result.contains(escape.site(id).type);
  });
  return all;
}

/// A caller who cannot name the method's class can still call it.
bool is_called_through_supertype(OwnCode& code, const classfile::Method& declared) {
  const OwnMethod* m = code.method(&declared);
  if (m == nullptr || declared.flags.is_synthetic() || declared.flags.is_private() ||
      declared.name.starts_with('<'))
    return false;
  const auto is_bridge = [](const At& call) {
    return call.in->is_root && call.in->place.method->flags.is_bridge();
  };
  return m->is_overriding || std::ranges::any_of(code.calls(*m), is_bridge);
}

/// Whoever gets the stream can run the function, but cannot choose its arguments.
bool is_stage_of_stream(const At& made) {
  return std::ranges::any_of(uses_of(*made.in, static_cast<Def>(made.index)), [](const auto& use) {
    return is_call(use.first.op()) &&
           is_in(use.first.called().owner.name, "java/util/stream/", "*Stream");
  });
}

/// Returns the own objects that a caller may get, each with whether a flow to one is known.
std::map<SiteId, bool> sites_for_callers(OwnCode& code, const Escape& escape) {
  std::set<const void*> given;  // instructions and classes
  for (const analysis::HandedOut& one : handed_out(code.graph()))
    given.insert(one.of != nullptr ? static_cast<const void*>(one.of)
                                   : &one.function->at.instruction());
  std::map<SiteId, bool> all;
  for (SiteId id = 0; id < escape.size(); ++id) {
    if (!escape.is_own(id)) continue;
    const Site& site = escape.site(id);
    const bool is_given = site.kind == Site::Kind::lambda
                              ? given.contains(&site.at.instruction())
                              : given.contains(&code.hierarchy().find(site.type));
    // The trace only shows that an object gets out. A function stays inside only if an analysis rules out each way.
    const bool is_function =
        site.kind == Site::Kind::lambda || is_function_class(code.hierarchy().find(site.type));
    const bool may_leave =
        escape.is_returned(id) || (is_function && (escape.is_escaped(id) || escape.is_visible(id)));
    if ((is_given || may_leave) && !is_confined(code, site))
      all[id] = is_given && (escape.is_returned(id) || !is_stage_of_stream(site.at));
  }
  return all;
}

std::vector<const OwnMethod*> inherited_entries(OwnCode& code) {
  std::vector<const OwnMethod*> all;
  for (const classfile::MethodPlace& m : inherited_from_hidden(code.graph()))
    if (const OwnMethod* own = code.method(m.method)) all.push_back(own);
  return all;
}

/// Returns the lambdas and the objects on which a caller could run the method.
Sites sites_running(OwnCode& code, const Escape& escape, const OwnMethod& m) {
  Sites all;
  for (SiteId id = 0; id < escape.size(); ++id) {
    const Site& site = escape.site(id);
    if (site.kind == Site::Kind::lambda
            ? std::ranges::count(code.calls(m), site.at) > 0
            : escape.is_own(id) && !m.place.method->flags.is_private() &&
                  code.hierarchy().is_below(site.type, m.place.owner->name))
      all.push_back(id);
  }
  return all;
}

/// Decides whether callers can get an object on which a hidden method runs.
class Receivers {
 public:
  Receivers(OwnCode& code, const Escape& escape, std::optional<Methods>& given_to_others)
      : code_(code), escape_(escape), given_to_others_(given_to_others) {}

  /// The points-to graph decides that for any object, and a further analysis for a function.
  bool stay_inside(const OwnMethod& m) {
    return std::ranges::all_of(sites_running(code_, escape_, m), [&](SiteId id) {
      return (is_unseen(id) && !is_given_to_others(m)) || is_confined(code_, escape_.site(id));
    });
  }

 private:
  [[nodiscard]] bool is_unseen(SiteId id) const {
    return escape_.site(id).kind != Site::Kind::lambda && !escape_.is_escaped(id) &&
           !escape_.is_visible(id) && !escape_.is_returned(id);
  }

  /// The graph has no overrides of a caller, and takes a logger to keep nothing.
  bool is_given_to_others(const OwnMethod& m) {
    if (!given_to_others_)
      given_to_others_ = exposed_methods(code_.graph(), analysis::ExposedTo::others);
    return given_to_others_->contains(m.place.method);
  }

  OwnCode& code_;
  const Escape& escape_;
  std::optional<Methods>& given_to_others_;
};

/// Returns the methods of the objects that both the declared types and the flow of values let reach a caller.
std::vector<const OwnMethod*> exposed_entries(OwnCode& code, Receivers receivers) {
  std::vector<const OwnMethod*> all;
  if (std::ranges::none_of(code.methods(), [&](const OwnMethod& m) {
        return m.is_overriding && !code.is_nameable(*m.place.owner);
      }))
    return all;
  for (const classfile::Method* method :
       exposed_methods(code.graph(), analysis::ExposedTo::callers))
    if (const OwnMethod* m = code.method(method); m != nullptr && !receivers.stay_inside(*m))
      all.push_back(m);
  return all;
}

}  // namespace

std::vector<std::string> Facts::other_receivers(const std::string& of,
                                                const classfile::Method& method) {
  OwnCode& code = parts_->code;
  const OwnMethod* entry = code.method(&method);
  std::vector<std::string> all;
  if (entry == nullptr || code.hierarchy().is_below(of, std::string(classfile::kEnum))) return all;
  for (const Klass* sub : code.subtypes(of)) {
    const auto selected = selected_method(code.hierarchy(), sub->name, entry->place);
    const bool inherits =
        selected && (selected->method == &method ||
                     is_visibility_bridge(*selected->owner->file, *selected->method));
    if (sub->name != of && !sub->is_abstract() && inherits) all.push_back(sub->name);
  }
  return all;
}

std::set<std::string> Facts::open_obligations(const classfile::Method& entry) {
  OwnCode& code = parts_->code;
  const OwnMethod* m = code.method(&entry);
  std::set<std::string> all;
  if (m == nullptr) return all;
  if (!parts_->audits) parts_->audits = invariant_audits(code, parts_->escape);
  for (InvariantAudit& audit : *parts_->audits) all.merge(audit.open_writes(*m));
  if (entry.type->returns && entry.type->returns->class_name == classfile::kString) return all;
  std::set<SiteId> returned = results_of(code, parts_->escape, *m);
  // The type of a stream does not name its stages. One that is bound to an object runs on that object's later state.
  if (entry.type->returns && entry.type->returns->class_name.starts_with("java/util/stream/"))
    for (SiteId id = 0; id < parts_->escape.size(); ++id)
      if (const OwnLambda* lambda = parts_->lambda(id);
          lambda != nullptr && lambda->at.in == m && !lambda->at.operands().empty())
        returned.insert(id);
  for (const SiteId id : returned)
    if (const OwnLambda* lambda = parts_->lambda(id);
        lambda != nullptr && !code.callees(*lambda->target, lambda->call).library.empty() &&
        !assumptions::is_confined(code, parts_->escape.site(id)))
      all.insert(fmt::format("not checked: calls of the returned method reference {}::{}",
                             classfile::java_name(lambda->target->owner.type),
                             lambda->target->name == "<init>" ? "new" : lambda->target->name));
  return all;
}

bool Facts::runs_in_initialiser(const classfile::Method& method) {
  const OwnMethod* m = parts_->code.method(&method);
  return m != nullptr && !m->initialisers.empty();
}

std::vector<HiddenEntry> Facts::hidden_entries() {
  OwnCode& code = parts_->code;
  std::map<std::size_t, HiddenEntry> found;
  const auto add = [&](const OwnMethod* m, bool has_captures, bool is_speculative) {
    const HiddenEntry entry{m->place.owner->name, m->place.method, has_captures, true};
    found.try_emplace(m->id, entry).first->second.is_speculative &= is_speculative;
  };
  for (const auto& [id, is_given] : sites_for_callers(code, parts_->escape)) {
    if (const OwnLambda* lambda = parts_->lambda(id)) {
      const std::size_t receivers = lambda->call == classfile::Opcode::invokestatic ? 0 : 1;
      for (const OwnMethod* body : code.callees(*lambda->target, lambda->call).own)
        if (!body->is_root) add(body, lambda->at.operands().size() > receivers, !is_given);
      continue;
    }
    for (const Klass* k : code.hierarchy().above_of(parts_->escape.site(id).type)) {
      if (!code.is_own(k->name) || code.is_nameable(*k)) continue;
      const bool has_captures = std::ranges::any_of(
          k->file->fields, [](const auto& f) { return f.name.starts_with("val$"); });
      for (const classfile::Method& declared : k->file->methods)
        if (is_called_through_supertype(code, declared))
          add(code.method(&declared), has_captures, !is_given && is_function_class(*k));
    }
  }
  for (const OwnMethod* m : inherited_entries(code)) add(m, false, false);
  // A failure of these is only a gap, so the check may take what their objects capture as any values.
  for (const OwnMethod* m : exposed_entries(code, {code, parts_->escape, parts_->given_to_others}))
    add(m, false, true);
  std::vector<HiddenEntry> all;
  all.reserve(found.size());
  for (auto& [id, entry] : found) all.push_back(std::move(entry));
  return all;
}

bool Facts::is_confined(const classfile::Method& method) {
  OwnCode& code = parts_->code;
  const OwnMethod* m = code.method(&method);
  return m != nullptr && Receivers(code, parts_->escape, parts_->given_to_others).stay_inside(*m);
}

std::vector<Exit> Facts::exits_of_wrapped(const classfile::Method& method) {
  OwnCode& code = parts_->code;
  const OwnMethod* m = code.method(&method);
  std::vector<Exit> exits;
  if (m == nullptr) return exits;
  for (const SiteId id : sites_running(code, parts_->escape, *m))
    if (!leaves_only_wrapped(code, parts_->escape.site(id), exits)) return {};
  return exits;
}

std::set<std::string> Facts::assigned_from_outside(const std::string& of) {
  OwnCode& code = parts_->code;
  const auto is_inside = [&](const At& at) {
    return at.op() != classfile::Opcode::invokedynamic && at.in->place.owner->name == of &&
           !at.operands().empty() && at.is_on_this();
  };
  std::set<const OwnMethod*> outside;
  for (std::optional<std::size_t> known; known != outside.size();) {
    known = outside.size();
    for (const OwnMethod& m : code.methods())
      if (m.place.owner->name == of && m.place.method->flags.is_private() &&
          m.place.method->name != "<init>" && std::ranges::any_of(code.calls(m), [&](const At& at) {
            return !is_inside(at) || outside.contains(at.in);
          }))
        outside.insert(&m);
  }
  std::set<std::string> all;
  for (const classfile::Field& f : code.hierarchy().find(of).file->fields)
    if (!code.is_own(of) || std::ranges::any_of(code.stores(&f), [&](const At& at) {
          return !is_inside(at) || outside.contains(at.in);
        }))
      all.emplace(f.name);
  return all;
}

}  // namespace heapsum::assumptions
