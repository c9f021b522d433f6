// SPDX-License-Identifier: Apache-2.0
#include "removal.hpp"

#include <algorithm>

namespace heapsum::callers {
namespace {

using analysis::Def;
using analysis::Point;
using analysis::Word;
using classfile::Opcode;

constexpr unsigned kDeepestCall = 3;

/// What a method and its callees do with the node.
struct Seen {
  bool always_copies = false;  // a link, on each path that returns
  bool splices = false;        // x.next = node.next
  bool bypasses = false;       // the same, where x comes from a field
  bool may_keep = false;       // it may store the node, or give it a neighbour
  bool reads_flag = false;
};

class NodeUses {
 public:
  NodeUses(analysis::Code& code, const classfile::MethodPlace& in, std::size_t slot, unsigned depth)
      : code_(code),
        in_(in),
        flow_(code.flow(in)),
        node_(analysis::parameter(slot)),
        depth_(depth) {}

  Seen seen() && {
    if (!flow_.is_understood()) return {.may_keep = true};
    for (const auto& [at, word] : flow_.uses(node_)) note_use({in_, at}, word);
    for (const Point& at : analysis::points_of(in_))
      if (at.op() == Opcode::putfield && code_.operands(at).size() == 2) note_copy(at);
    seen_.always_copies = !may_return_without_copy();
    return seen_;
  }

 private:
  [[nodiscard]] bool is_link(const classfile::FieldRef& f) const {
    return !f.type.is_array() && !f.type.class_name.empty() &&
           !classfile::is_of_the_runtime(f.type.class_name) &&
           code_.hierarchy().is_below(std::string(f.owner.name), std::string(f.type.class_name));
  }

  [[nodiscard]] bool comes_from(const Word& value, Opcode op) const {
    return !value.defs.empty() && std::ranges::all_of(value.defs, [&](Def def) {
      return def >= 0 && Point{in_, static_cast<std::size_t>(def)}.op() == op;
    });
  }

  void note_use(const Point& at, std::size_t word) {
    const Opcode op = at.op();
    if (op == Opcode::getfield) {
      seen_.reads_flag |= at.field().descriptor == "Z";
    } else if (op == Opcode::putfield) {
      seen_.may_keep |= word > 0 || (is_link(at.field()) &&
                                     !comes_from(code_.operands(at).at(1), Opcode::aconst_null));
    } else if (classfile::is_call(op)) {
      note_call(at, word);
    } else {
      seen_.may_keep |= op == Opcode::putstatic || op == Opcode::aastore ||
                        op == Opcode::invokedynamic || (op == Opcode::areturn && depth_ > 0);
    }
  }

  void note_call(const Point& at, std::size_t word) {
    if (at.called().owner.name == "java/util/Objects") return;
    const auto bodies = code_.bodies(at.called(), at.op());
    const Seen inner = bodies.size() == 1 && depth_ < kDeepestCall
                           ? NodeUses(code_, bodies[0], word, depth_ + 1).seen()
                           : Seen{.may_keep = true};
    seen_.may_keep |= inner.may_keep;
    seen_.reads_flag |= inner.reads_flag;
    if (!code_.operands(at).at(word).is(node_)) return;
    seen_.splices |= inner.splices;
    seen_.bypasses |= inner.bypasses;
    if (inner.always_copies) copies_.insert(at.index);
  }

  void note_copy(const Point& store) {
    const Word &target = code_.operands(store).at(0), &value = code_.operands(store).at(1);
    if (target.defs.contains(node_) || value.defs.size() != 1 ||
        !comes_from(value, Opcode::getfield))
      return;
    const Point read = store.def(*value.defs.begin());
    if (!is_link(read.field()) || !code_.operands(read).at(0).is(node_)) return;
    copies_.insert(store.index);
    if (!is_link(store.field()) || store.field().name != read.field().name) return;
    seen_.splices = true;
    seen_.bypasses |= comes_from(target, Opcode::getfield);
  }

  /// The node is not null, so a test for that has one outcome.
  [[nodiscard]] std::vector<std::size_t> successors(const Point& at) const {
    std::vector<std::size_t> all = flow_.successors(at.index);
    if ((at.op() == Opcode::ifnull || at.op() == Opcode::ifnonnull) && all.size() == 2 &&
        code_.operands(at).at(0).is(node_))
      std::erase_if(all, [&](std::size_t next) {
        return (next == at.index + 1) == (at.op() == Opcode::ifnonnull);
      });
    return all;
  }

  [[nodiscard]] bool may_return_without_copy() const {
    std::set<std::size_t> closed = copies_;
    for (std::vector<std::size_t> waiting{0}; !waiting.empty();) {
      const Point at{in_, waiting.back()};
      waiting.pop_back();
      if (!closed.insert(at.index).second) continue;
      if (is_within(at.instruction().opcode, Opcode::ireturn, Opcode::return_)) return true;
      std::ranges::copy(successors(at), std::back_inserter(waiting));
    }
    return false;
  }

  analysis::Code& code_;
  classfile::MethodPlace in_;
  const analysis::Flow& flow_;
  Def node_;
  unsigned depth_;
  Seen seen_{};
  std::set<std::size_t> copies_{};  // the instructions that surely copy a link of the node
};

}  // namespace

LinkUse link_use(analysis::Code& code, const classfile::MethodPlace& method, std::size_t slot) {
  if (!method.method->code) return {};
  const Seen seen = NodeUses(code, method, slot, 0).seen();
  const bool needs_linked = seen.always_copies && seen.splices && !seen.reads_flag;
  return {needs_linked, needs_linked && seen.bypasses && !seen.may_keep};
}

}  // namespace heapsum::callers
