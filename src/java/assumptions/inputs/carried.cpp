// SPDX-License-Identifier: Apache-2.0
#include "carried.hpp"

#include <algorithm>

namespace heapsum::assumptions {

namespace {

class Carriers {
 public:
  Carriers(OwnCode& code, Escape& escape)
      : code_(code), escape_(escape), is_opened_(escape.size()) {}

  std::vector<Node> from(const std::vector<Node>& nodes) && {
    for (const Node node : nodes) add(node);
    while (!untyped_.empty()) {
      const Provenance found = escape_.provenance(std::exchange(untyped_, {}), is_value_class);
      for (const auto& [in, def] : found.definitions) note(*in, def);
      while (!calls_.empty())
        for (const At& call : std::exchange(calls_, {})) add_given(call);
    }
    return {nodes_.begin(), nodes_.end()};
  }

 private:
  void add(Node node) {
    if (nodes_.insert(node).second && std::ranges::any_of(escape_.sites(node), [&](SiteId id) {
          return is_untyped(escape_.site(id));
        }))
      untyped_.push_back(node);
  }

  void note_call(const At& at) {
    if (is_call(at.op()) && seen_.emplace(at.in, static_cast<Def>(at.index)).second)
      calls_.push_back(at);
  }

  /// A generic result comes from its call, and the parameter of a lambda from the calls that get the lambda.
  void note(const OwnMethod& in, Def def) {
    if (def >= 0) {
      const At at{&in, static_cast<std::size_t>(def)};
      if (is_call(at.op()) && at.called().descriptor.ends_with(")Ljava/lang/Object;"))
        note_call(at);
      return;
    }
    for (const At& lambda : code_.calls(in)) {
      if (lambda.op() != classfile::Opcode::invokedynamic) continue;
      const auto is_lambda = [&](const Word& word) {
        return word.defs.contains(static_cast<Def>(lambda.index));
      };
      for (At at = lambda; at.index < at.in->code().size(); ++at.index)
        if (std::ranges::any_of(at.operands(), is_lambda)) note_call(at);
    }
  }

  void add_given(const At& call) {
    const Callees& callees = code_.callees(call);
    if (callees.library.empty() && !callees.is_unknown) return;
    const classfile::MethodRef& ref = call.called();
    if (call.operands().size() < ref.type->parameter_slots()) return;
    std::size_t word = call.operands().size() - ref.type->parameter_slots();
    if (word > 0) open(call, 0);
    for (const classfile::FieldType& type : ref.type->parameters) {
      if (name_of(type) == kObject)
        for (const Node node : escape_.nodes_of(call, word)) add(node);
      else if (type.is_reference())
        open(call, word);
      word += type.slots();
    }
  }

  /// An operand gives its elements or its results.
  void open(const At& call, std::size_t word) {
    for (const SiteId id : escape_.sites(escape_.nodes_of(call, word))) {
      if (id <= kUnknown || is_opened_[id]) continue;
      is_opened_[id] = true;
      const Site& site = escape_.site(id);
      if (site.kind == Site::Kind::lambda) add(escape_.results_of(id));
      if (escape_.is_own(id) || is_value_class(site.type)) continue;
      add(site.contents);
      if (site.at.in != nullptr) note_call(site.at);
    }
  }

  OwnCode& code_;
  Escape& escape_;
  std::vector<bool> is_opened_;  // by site
  std::set<Node> nodes_{};
  std::vector<Node> untyped_{};  // their provenance is not followed yet
  std::set<Definition> seen_{};
  std::vector<At> calls_{};
};

}  // namespace

bool is_untyped(const Site& site) {
  return site.kind == Site::Kind::library && site.type == kObject;
}

std::vector<Node> with_carried(OwnCode& code, Escape& escape, const std::vector<Node>& nodes) {
  return Carriers(code, escape).from(nodes);
}

}  // namespace heapsum::assumptions
