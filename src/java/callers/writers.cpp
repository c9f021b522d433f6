// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/writers.hpp>

#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/callers/protocol.hpp>

namespace heapsum::callers {
namespace {

analysis::Effects evident_effects(Api& api, const classfile::MethodPlace& method) {
  return own_effects(api.calls(), api.calls().reached({method}, {analysis::kEvidentCalls}).found);
}

/// Returns the fields that the code assigns, and those whose arrays or collections it may change.
std::set<const classfile::Field*> changed_fields(const analysis::Effects& effects) {
  std::set<const classfile::Field*> all;
  for (const analysis::FieldAccess& write : effects.writes) all.insert(write.place.field);
  const bool changes_contents =
      !effects.element_stores.empty() ||
      std::ranges::any_of(effects.foreign_calls, [](const auto& call) {
        return call.second->name != "<init>" && analysis::is_known_writer(*call.second);
      });
  for (const analysis::FieldAccess& read : effects.reads)
    if (changes_contents && read.place.field->type.is_reference()) all.insert(read.place.field);
  return all;
}

std::optional<std::size_t> source_of_receiver(const Call& call) {
  if (!call.has_receiver || call.operands.at(0).kind != Operand::Kind::result) return {};
  return call.operands[0].call;
}

}  // namespace

std::vector<classfile::MethodPlace> refusing_writers(Api& api, const std::string& structure,
                                                     const classfile::MethodPlace& of_iterator,
                                                     const std::string& thrown) {
  std::vector<classfile::MethodPlace> all;
  const classfile::ClassFile* c = api.find(structure);
  if (c == nullptr || !api.hierarchy().is_below(thrown, "java/lang/IllegalStateException"))
    return all;
  const bool removes = iterator_call(*of_iterator.method) == IteratorCall::removes;
  const auto removed = changed_fields(evident_effects(api, of_iterator));
  for (const auto& [owner, m] : api.methods(*c)) {
    if (!m->code || m->flags.is_static() || m->flags.is_private() || m->flags.is_synthetic() ||
        m->name == "<init>")
      continue;
    const analysis::Effects effects = evident_effects(api, api.place(*owner, *m));
    if (effects.allocated.contains(thrown) &&
        std::ranges::any_of(changed_fields(effects),
                            [&](const auto* field) { return !removes || removed.contains(field); }))
      all.push_back(api.place(*owner, *m));
  }
  return all;
}

std::vector<classfile::MethodPlace> refusing_writers(Api& api, const Calls& calls,
                                                     const std::string& iterator,
                                                     const std::string& thrown) {
  const auto structure = iterated_structure(calls);
  const std::vector<std::size_t> removals = removals_in(calls);
  if (!structure || removals.empty()) return {};
  const auto remove = api.hierarchy().method(iterator, "remove", calls[removals[0]].descriptor);
  if (!remove) return {};
  // Without a constructor, only the call that has returned the iterator names a class of the structure.
  const Call& made = calls[*structure];
  const Call& iterating = calls[source_of_receiver(calls.back()).value()];
  return refusing_writers(api, made.name == "<init>" ? made.owner : iterating.owner, *remove,
                          thrown);
}

std::vector<std::size_t> removals_in(const Calls& calls) {
  std::vector<std::size_t> all;
  for (std::size_t n = calls.size(); n-- > 0;)
    if (iterator_call(calls[n].name, calls[n].descriptor) == IteratorCall::removes &&
        source_of_receiver(calls[n]) == source_of_receiver(calls.back()))
      all.push_back(n);
  return all;
}

std::optional<std::size_t> iterated_structure(const Calls& calls) {
  const auto iterator = calls.empty() ? std::nullopt : source_of_receiver(calls.back());
  return iterator ? source_of_receiver(calls[*iterator]) : std::nullopt;
}

/// The record stands before the last call, in its statement. No operand refers to the last call, so all indices stay right.
void add_refusal_of_writer(const classfile::MethodPlace& writer, Calls& calls) {
  Call refused{.owner = writer.owner->name,
               .name = std::string(writer.method->name),
               .descriptor = std::string(writer.method->descriptor),
               .has_receiver = true,
               .operands = std::vector<Operand>(1 + writer.method->type->parameters.size()),
               .outcome = Call::Outcome::throws,
               .statement = calls.back().statement};
  refused.operands[0] = {Operand::Kind::result, iterated_structure(calls).value()};
  calls.insert(calls.end() - 1, std::move(refused));
}

bool has_refusal_of_writer(const Calls& calls) {
  if (calls.size() < 2) return false;
  const Call& before = calls[calls.size() - 2];
  return before.outcome == Call::Outcome::throws && before.statement == calls.back().statement;
}

}  // namespace heapsum::callers
