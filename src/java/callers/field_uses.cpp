// SPDX-License-Identifier: Apache-2.0
#include "field_uses.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/analysis/jdk.hpp>

namespace heapsum::callers {
namespace {

using analysis::Def;
using analysis::Point;
using classfile::Opcode;

class ForwardFlow {
 public:
  ForwardFlow(analysis::Code& code, const classfile::Field& field) : code_(code), field_(field) {}

  FieldUses follow() && {
    add_reads(field_);
    while (!pending_.empty() && !found_.is_index) {
      const auto [in, def] = pending_.back();
      pending_.pop_back();
      for (const analysis::Operand& use : code_.flow(in).uses(def)) see({in, use.at}, use.word);
    }
    return found_;
  }

 private:
  void add(const classfile::MethodPlace& in, Def def) {
    if (seen_.emplace(in.method, def).second) pending_.emplace_back(in, def);
  }
  void add_result(const Point& at) { add(at.in, static_cast<Def>(at.index)); }

  void add_reads(const classfile::Field& field) {
    for (const Point& at : code_.accesses(field))
      if (at.op() == Opcode::getfield) add_result(at);
  }

  /// The first operand comes from a field of the same class.
  bool has_own_subject(const Point& at) {
    const std::vector<Point> accesses = code_.accesses(field_);
    return std::ranges::all_of(code_.operands(at).front().defs, [&](Def def) {
      return def >= 0 && at.def(def).op() == Opcode::getfield &&
             at.def(def).field().owner.name == accesses.front().field().owner.name;
    });
  }

  /// A loop of the method steps from a node to another of its class.
  bool follows_links(const classfile::MethodPlace& in) {
    return std::ranges::any_of(analysis::points_of(in), [&](const Point& at) {
      return at.op() == Opcode::getfield && at.field().type.class_name == at.field().owner.name &&
             code_.flow(in).is_in_loop(at.index);
    });
  }

  void note_write(const Point& at) { found_.is_written |= at.in.method->name != "<init>"; }

  void see(const Point& at, std::size_t word) {
    const Opcode op = at.op();
    if (classfile::is_call(op)) return see_call(at, word);
    if (analysis::is_element_access(op)) {
      found_.is_index |= word == 1 && !has_own_subject(at);
      if (word == 0 && op >= Opcode::iastore) note_write(at);
      if (op < Opcode::iastore) add_result(at);
    } else if (op == Opcode::putfield && word > 0) {
      if (const auto place = code_.hierarchy().field(at.field())) add_reads(*place->field);
    } else if (is_within(op, Opcode::ireturn, Opcode::areturn)) {
      for (const Point& call : code_.calls(*at.in.method)) add_result(call);
    } else if (is_within(op, Opcode::iadd, Opcode::dcmpg)) {
      add_result(at);
    } else if (!targets(at.instruction()).empty()) {
      found_.is_index |= follows_links(at.in);
    }
  }

  void see_call(const Point& at, std::size_t word) {
    const classfile::MethodRef& ref = at.called();
    const std::vector<classfile::MethodPlace> bodies = code_.bodies(ref, at.op());
    for (const classfile::MethodPlace& m : bodies) add(m, analysis::parameter(word));
    if (!bodies.empty()) return;
    const std::string owner(ref.owner.name);
    const analysis::Use use = analysis::use_of(code_.hierarchy(), owner, ref);
    if (use == analysis::Use::copies_into) {
      if (word == 2) note_write(at);
      found_.is_index |= word == 3 || (word == 1 && !has_own_subject(at));
      return;
    }
    if (word == 0 && use == analysis::Use::writes) note_write(at);
    const bool takes_position =
        analysis::is_among(ref.name, "get* set remove* charAt subList listIterator") ||
        (ref.name == "add" && ref.descriptor.starts_with("(I"));
    found_.is_index |=
        word == 1 && at.op() != Opcode::invokestatic && takes_position && !has_own_subject(at);
    if (!analysis::is_among(ref.name, "size length")) add_result(at);
  }

  analysis::Code& code_;
  const classfile::Field& field_;
  std::set<std::pair<const classfile::Method*, Def>> seen_{};
  std::vector<std::pair<classfile::MethodPlace, Def>> pending_{};
  FieldUses found_{};
};

}  // namespace

FieldUses uses_of_field(analysis::Code& code, const classfile::Field& field) {
  return ForwardFlow(code, field).follow();
}

}  // namespace heapsum::callers
