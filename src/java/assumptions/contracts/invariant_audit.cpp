// SPDX-License-Identifier: Apache-2.0
#include "invariant_audit.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "code/woven.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;
using Root = Origin::Root;

constexpr Origin kReceiver{.root = Root::argument, .def = parameter(0)};

/// Returns the allocation whose only object the method returns on every path.
std::optional<Origin> only_result(OwnCode& code, const OwnMethod& m) {
  std::set<Def> defs;
  for (At at{&m, 0}; at.index < m.code().size(); ++at.index)
    if (at.op() == Opcode::areturn) defs.merge(std::set(at.operands()[0].defs));
  if (defs.size() != 1 || *defs.begin() < 0 || code.may_recurse(m) ||
      m.flow.is_in_loop(static_cast<std::size_t>(*defs.begin())))
    return {};
  return Origin{Root::allocated, m.id, *defs.begin()};
}

/// Returns the objects that get null in a field.
Origins cleared_by(const std::vector<Access>& writes) {
  Origins all;
  for (const Access& write : writes)
    if (write.field != nullptr && write.field->type.is_reference() &&
        std::ranges::all_of(write.at.operands().back().defs, [&](Def def) {
          return def >= 0 && write.at.def(def).op() == Opcode::aconst_null;
        }))
      all.insert(write.objects.begin(), write.objects.end());
  return all;
}

/// Returns "peer.width", "width" or "the contents of cells".
std::string target_of(const Access& write) {
  const classfile::Field* last =
      write.objects.empty() ? nullptr : write.objects.begin()->last.field;
  if (write.field == nullptr)
    return fmt::format("the contents of {}", last != nullptr ? last->name : "an object");
  return last != nullptr && !write.objects.begin()->last.is_element
             ? fmt::format("{}.{}", last->name, write.field->name)
             : std::string(write.field->name);
}

}  // namespace

InvariantAudit::InvariantAudit(OwnCode& code, Escape& escape, std::vector<const OwnMethod*> clauses)
    : code_(code),
      escape_(escape),
      clauses_(std::move(clauses)),
      holder_{clauses_[0]->place.owner},
      is_static_(clauses_[0]->place.method->flags.is_static()) {
  for (const OwnMethod& m : code.methods())
    if (!is_static_ && m.is_root && !m.place.method->name.contains('$') &&
        (code.hierarchy().is_below(m.place.owner->name, holder_.type->name) || preserves(m)))
      find_shared_links(m);
  for (const OwnMethod* clause : clauses_)
    std::ranges::move(accesses_of(code, *clause, holder_, is_invariant).reads,
                      std::back_inserter(reads_));
}

/// A link is shared if a method stores an object there that is neither new nor a part of the same holder.
/// Parts of a holder whose field the method clears are trusted to move.
void InvariantAudit::find_shared_links(const OwnMethod& method) {
  const bool has_receiver = !method.place.method->flags.is_static();
  const std::vector<Access> writes = accesses_of(code_, method, holder_, is_invariant).writes;
  const Origins cleared = cleared_by(writes);
  const auto is_own = [&](const Origin& value, const Origin& into) {
    if (value.root == Root::allocated || value.root == Root::constructed) return true;
    if (value.root != Root::argument) return false;
    if (value.is_in_holder && cleared.contains(value.start())) return true;
    return value.start() == into.start() ||
           (into.root == Root::allocated && !into.is_in_holder && has_receiver &&
            value.start() == kReceiver && value.is_loaded);
  };
  for (const Access& write : writes)
    for (const Origin& value : write.stored) {
      const auto takes_own = [&](const Origin& into) { return is_own(value, into); };
      if (std::ranges::any_of(write.objects, takes_own)) continue;
      for (const Origin& into : write.objects)
        if (write.field != nullptr || into.last.field != nullptr)
          holder_.shared.insert(write.field != nullptr ? Link{write.field}
                                                       : Link{into.last.field, true});
    }
}

bool InvariantAudit::is_clause(const At& call) const {
  return is_call(call.op()) && std::ranges::count(code_.callees(call).own, clauses_[0]) > 0;
}

bool InvariantAudit::asserts(const OwnMethod* driver) const {
  for (At at{driver, 0}; driver != nullptr && at.index < driver->code().size(); ++at.index)
    if (is_clause(at)) return true;
  return false;
}

/// The method is an entry of its own, which asserts the invariants and has its own audit.
bool InvariantAudit::preserves(const OwnMethod& method) {
  const Klass& owner = *method.place.owner;
  if (method.place.method->flags.is_private()) return false;
  if (code_.hierarchy().is_below(holder_.type->name, owner.name) &&
      method.place.method->name != "<init>")
    return asserts(driver_of(code_, *holder_.type, method));
  return code_.is_nameable(owner) && asserts(driver_of(code_, owner, method));
}

Origins InvariantAudit::asserted_by(const OwnMethod& entry, const OwnMethod& body,
                                    const Accesses& accesses) {
  Origins all{{Root::constructed}};
  for (const auto& [call, receivers] : accesses.skipped) {
    if (call.in != &entry || !is_clause(call) || is_static_) continue;
    const bool is_result = std::ranges::any_of(call.operands()[0].defs, [&](Def def) {
      return def >= 0 && is_call(At{&entry, static_cast<std::size_t>(def)}.op());
    });
    if (!is_result)
      all.insert(receivers.begin(), receivers.end());
    else if (const auto result = only_result(code_, body))
      all.insert(*result);
  }
  // A subclass has a driver of its own for an inherited method.
  if (!entry.place.method->flags.is_static() && entry.place.owner != holder_.type &&
      code_.hierarchy().is_below(holder_.type->name, entry.place.owner->name) && preserves(body))
    all.insert(kReceiver);
  return all;
}

bool InvariantAudit::may_break(const Access& write, const Access& read, const Origins& asserted) {
  if (write.of != read.of || write.field != read.field) return false;
  if (write.field != nullptr && write.field->flags.is_static()) return true;
  const Sites& seen = escape_.operand(read.at, read.word);
  const Sites& written = escape_.operand(write.at, write.word);
  const bool is_exposed = std::ranges::any_of(
      seen, [&](SiteId id) { return escape_.is_escaped(id) && escape_.is_own(id); });
  const bool have_common_site = std::ranges::any_of(
      seen, [&](SiteId id) { return id != kOutside && std::ranges::count(written, id) > 0; });
  const bool may_meet = have_common_site || std::ranges::find_first_of(seen, written) != seen.end();
  const auto breaks = [&](const Origin& to, const Origin& from) {
    const bool is_new = !to.is_loaded && to.outer.empty() &&
                        (to.root == Root::allocated || to.root == Root::constructed);
    if (is_new && write.at.in->is_constructing && write.at.is_on_this()) return false;
    if (from == kReceiver) return !asserted.contains(to);
    if (!may_meet) return false;
    if (from.is_shared || !from.outer.empty() || from.root == Root::peer || to.is_shared)
      return !is_new || (from.is_shared && from.root != Root::statics && have_common_site);
    if (is_new || from.root == Root::allocated) return false;
    if (to.is_loaded && asserted.contains(to.start())) return false;
    return to.is_in_holder || is_exposed || (write.field == nullptr && have_common_site);
  };
  return std::ranges::any_of(write.objects, [&](const Origin& to) {
    return std::ranges::any_of(read.objects, [&](const Origin& from) { return breaks(to, from); });
  });
}

std::set<std::string> InvariantAudit::open_writes(const OwnMethod& entry) {
  const OwnMethod& body = driven_by(code_, entry);
  // Callers answer for a private method.
  if (body.place.method->flags.is_private() || (is_static_ && asserts(&entry))) return {};
  const Accesses accesses = accesses_of(code_, entry, holder_, [&](const OwnMethod& m) {
    return is_invariant(m) || (&m != &body && preserves(m));
  });
  const Origins asserted = asserted_by(entry, body, accesses);
  std::set<std::string> all;
  for (const Access& write : accesses.writes) {
    const auto is_broken = [&](const Access& read) { return may_break(write, read, asserted); };
    if (std::ranges::none_of(reads_, is_broken)) continue;
    const OwnMethod& in = *write.at.in;
    all.insert(fmt::format(
        "{}:{}: not checked: the {} after the write to {}, which an invariant of {} reads",
        in.file().source_file.value_or(in.file().name),
        in.place.method->code->line_of(write.at.instruction().pc).value_or(0),
        is_static_ ? "static invariant" : "invariant of another object", target_of(write),
        classfile::java_name(holder_.type->name)));
  }
  return all;
}

std::vector<InvariantAudit> invariant_audits(OwnCode& code, Escape& escape) {
  std::map<std::pair<std::string, bool>, std::vector<const OwnMethod*>> groups;
  for (const OwnMethod& m : code.methods())
    if (is_invariant(m))
      groups[{m.place.owner->name, m.place.method->flags.is_static()}].push_back(&m);
  std::vector<InvariantAudit> all;
  all.reserve(groups.size());
  for (auto& [of, clauses] : groups) all.emplace_back(code, escape, std::move(clauses));
  return all;
}

}  // namespace heapsum::assumptions
