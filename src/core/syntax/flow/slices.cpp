// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/slices.hpp>

#include <set>
#include <utility>

#include <heapsum/syntax/contract.hpp>
#include <heapsum/syntax/each_child.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::syntax {

namespace {

/// Calls `each` for the expressions that a method refers to.
void each_root(Method& m, const auto& each) {
  each(m.body);
  for (Clause& clause : m.contract.clauses) each(clause.condition);
  if (!m.contract.modifies) return;
  for (Modified& part : *m.contract.modifies) {
    each(part.object);
    if (part.part == HeapPart::element) each(part.index);
  }
}

}  // namespace

class Slices::Copier {
 public:
  explicit Copier(const Slices& whole) : whole_(whole) {}

  Program slice(const std::string& entry) {
    Program part = whole_.rest_;
    reach_name(entry);
    for (const Class& c : part.classes)
      for (const Clause& clause : c.invariants) pending_.push_back(clause.condition);
    reach_pending();
    // The order of the text is kept.
    for (auto& [from, to] : numbers_) {
      to = ExprId(part.exprs.size());
      part.exprs.push_back(whole_.exprs_[from.index()]);
    }
    const auto renumber = [&](ExprId& id) { id = numbers_.at(id); };
    for (Expr& e : part.exprs) each_child(e.node, renumber);
    for (Class& c : part.classes)
      for (Clause& clause : c.invariants) renumber(clause.condition);
    for (const MethodId id : methods_) {
      part.classes[whole_.owners_[id.index()].index()].methods.emplace_back(part.methods.size());
      each_root(part.methods.emplace_back(whole_.methods_[id.index()]), renumber);
    }
    for (const auto& [from, to] : numbers_)
      if (const auto at = whole_.written_.find(from); at != whole_.written_.end())
        part.written.emplace(to, at->second);
    return part;
  }

 private:
  void reach_name(const std::string& name) {
    const auto at = whole_.by_name_.find(name);
    if (at == whole_.by_name_.end() || methods_.contains(at->second.front())) return;
    for (const MethodId id : at->second) {
      methods_.insert(id);
      Method m = whole_.methods_[id.index()];
      each_root(m, [&](ExprId root) { pending_.push_back(root); });
    }
  }

  void reach_pending() {
    while (!pending_.empty()) {
      const ExprId id = pending_.back();
      pending_.pop_back();
      if (!numbers_.try_emplace(id).second) continue;
      const Node& node = whole_.exprs_[id.index()].node;
      if (const auto* call = std::get_if<Invoke>(&node)) reach_name(call->method);
      each_child(node, [&](ExprId child) { pending_.push_back(child); });
    }
  }

  const Slices& whole_;
  std::set<MethodId> methods_;
  std::map<ExprId, ExprId> numbers_;
  std::vector<ExprId> pending_;
};

Slices::Slices(Program parsed)
    : rest_(std::move(parsed)),
      methods_(std::exchange(rest_.methods, {})),
      exprs_(std::exchange(rest_.exprs, {})),
      written_(std::exchange(rest_.written, {})),
      owners_(methods_.size()) {
  rest_.source = {};
  rest_.warnings.clear();
  for (std::size_t c = 0; c < rest_.classes.size(); ++c)
    for (const MethodId id : std::exchange(rest_.classes[c].methods, {})) {
      owners_[id.index()] = ClassId(c);
      by_name_[methods_[id.index()].name].push_back(id);
    }
}

std::optional<Program> Slices::from(const std::string& of_class, const std::string& method,
                                    Source source) const {
  if (!rest_.assumptions.empty() || rest_.after_assuming || !rest_.allowed.empty()) return {};
  Program part = Copier(*this).slice(method);
  if (part.entry_class != of_class || part.entry_method != method) part.entry_called.clear();
  part.entry_class = of_class;
  part.entry_method = method;
  std::optional<Program> copy = has_contracts(part) ? std::optional(part) : std::nullopt;
  part.source = std::move(source);
  if (copy) {
    const auto checked = check_types(*std::move(copy));
    if (!checked || apply_contracts(part, checked.value(), {})) return {};
  }
  auto checked = check_types(std::move(part));
  if (!checked) return {};
  return std::move(checked).value();
}

}  // namespace heapsum::syntax
