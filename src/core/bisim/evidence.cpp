// SPDX-License-Identifier: Apache-2.0
#include "evidence.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

namespace heapsum::bisim {

namespace {

template <typename T, typename Key>
bool have_same_keys(const PersistentVector<T>& a, const PersistentVector<T>& b, Key key) {
  if (a.size() != b.size()) return false;
  for (std::size_t i = 0; i < a.size(); ++i)
    if (&a[i] != &b[i] && key(a[i]) != key(b[i])) return false;
  return true;
}

bool have_same_classes(const semantics::Heap& a, const semantics::Heap& b) {
  if (a.input_count() != b.input_count()) return false;
  for (std::size_t i = 0; i < a.input_count(); ++i) {
    const auto l = semantics::Location::input(i);
    if (a[l].of != b[l].of || a[l].kind != b[l].kind) return false;
  }
  return true;
}

bool have_same_picks(const semantics::History& a, const semantics::History& b) {
  if (a.size() == b.size() && a.shared_with(b) == a.size()) return true;
  const auto pick = [](const semantics::Event& e) {
    return std::tie(e.kind, e.reference, e.target, e.added);
  };
  return std::ranges::equal(a.of_input(), b.of_input(), {}, pick, pick);
}

/// Returns x, if the frame belongs to (x $ f := e) or (x at e := e).
std::optional<syntax::LocalSlot> assigned_through(const syntax::Program& program,
                                                  const semantics::Frame& frame) {
  const syntax::Node* node = std::visit(
      [&](const auto& k) -> const syntax::Node* {
        if constexpr (requires { k.at; }) return &program[k.at].node;
        return nullptr;
      },
      frame);
  if (const auto* element = std::get_if<syntax::WriteElement>(node)) return element->array;
  const auto* field = std::get_if<syntax::WriteField>(node);
  if (field == nullptr || field->of_class) return std::nullopt;
  return field->object;
}

}  // namespace

Snapshot snapshot(const semantics::Config& c, guard::Formula condition) {
  return {c.heap, c.path, c.env, c.kont, c.inputs, c.history, condition};
}

bool has_same_input(const semantics::Config& c, const Snapshot& before) {
  const auto symbol = [](const semantics::InputSymbol& s) {
    return std::tie(s.holder, s.field, s.parameter);
  };
  const auto reference = [](const semantics::InputReference& r) {
    return std::tie(r.holder, r.field, r.parameter, r.when, r.choice, *r.targets);
  };
  return have_same_keys(c.inputs.references, before.inputs.references, reference) &&
         have_same_keys(c.inputs.bools, before.inputs.bools, symbol) &&
         have_same_keys(c.inputs.ints, before.inputs.ints, symbol) &&
         have_same_classes(c.heap, before.heap) && have_same_picks(c.history, before.history);
}

bool extends_path(const semantics::Config& c, const Snapshot& before) {
  return c.path.shared_with(before.path) == before.path.size();
}

bool is_copy(const semantics::Value& a, const semantics::Value& b) {
  if (a.index() != b.index()) return false;
  if (const auto* f = std::get_if<guard::Formula>(&a)) return *f == std::get<guard::Formula>(b);
  if (const auto* t = std::get_if<guard::NumberTerm>(&a))
    return *t == std::get<guard::NumberTerm>(b);
  const auto* r = std::get_if<semantics::Reference>(&a);
  if (r == nullptr) return true;
  const auto& other = std::get<semantics::Reference>(b);
  if (r->is_certain() != other.is_certain()) return false;
  return r->is_certain() ? r->location() == other.location()
                         : &r->stored_set() == &other.stored_set();
}

bool is_copy(const semantics::Environment& a, const semantics::Environment& b) {
  const syntax::LocalSlot first{};
  return a.size() == b.size() && (a.size() == 0 || &a[first] == &b[first]);
}

std::vector<semantics::Location> assigned_objects(const syntax::Program& program,
                                                  const Snapshot& before) {
  const auto x = before.kont.empty() ? std::nullopt : assigned_through(program, before.kont.top());
  const auto* r = x ? std::get_if<semantics::Reference>(&before.env[*x]) : nullptr;
  if (r == nullptr) return {};
  std::vector<semantics::Location> all;
  for (const auto& [guard, l] : r->set())
    if (l.is_object() && !l.is_input()) all.push_back(l);
  return all;
}

}  // namespace heapsum::bisim
