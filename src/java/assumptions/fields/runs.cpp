// SPDX-License-Identifier: Apache-2.0
// The value flow of one path says which instruction defines each operand, so each definition is a term over the parameters.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "constructed.hpp"
#include "escape/leaks.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

constexpr std::size_t kMostReturningRuns = 16, kMostRuns = 256;  // of one constructor
constexpr std::size_t kLongestTerm = 400;                        // in characters

Term typed(std::string text, const classfile::FieldType& type) {
  const std::string descriptor = descriptor_of(type);
  if (descriptor == "F" || descriptor == "D") return {};
  return {std::move(text), is_among(descriptor, "B C S") ? "I" : descriptor};
}

bool is_lasting(OwnCode& code, const FieldPlace& place) {
  const classfile::Field& f = *place.field;
  return (f.flags.is_final() || f.flags.is_private()) && !is_left_empty(code, place) &&
         std::ranges::all_of(code.stores(&f), [&](const At& at) {
           return at.in->place.owner == place.owner && at.in->place.method->name == "<init>" &&
                  at.is_on_this() && !delegates(*at.in);
         });
}

bool refuses_null(const At& at) {
  return at.op() == Opcode::invokestatic && at.called().owner.name == "java/util/Objects" &&
         at.called().name == "requireNonNull";
}

class Terms {
 public:
  Terms(OwnCode& code, const OwnMethod& m, const Trace& trace)
      : code_(code), m_(m), flow_(m.file(), *m.place.method, trace) {
    std::size_t slot = 1;
    for (const classfile::FieldType& type : m.place.method->type->parameters) {
      terms_[parameter(slot)] = typed(fmt::format("{{parameter {}}}", slot), type);
      slot += type.slots();
    }
    for (std::size_t n = 0; n + 1 < trace.size(); ++n) {
      const At at{&m, trace[n]};
      note_checks(at, trace[n + 1]);
      Term& made = terms_[static_cast<Def>(at.index)] = result(at);
      if (made.text.size() > kLongestTerm) made.text.clear();
    }
  }

  Run run{};

 private:
  const Term& operand(const At& at, std::size_t word) {
    return terms_[*flow_.operands(at.index)[word].defs.begin()];
  }
  /// Of two operands that have the same width.
  const Term& second(const At& at) { return operand(at, at.operands().size() / 2); }

  void note(fmt::format_string<const std::string&> form, const Term& about) {
    if (!about.text.empty()) run.conditions.push_back(fmt::format(form, about.text));
  }

  void note_checks(const At& at, std::size_t next) {
    const Opcode op = at.op();
    const bool dereferences = is_within(op, Opcode::iaload, Opcode::saload) ||
                              is_within(op, Opcode::iastore, Opcode::sastore) ||
                              is_within(op, Opcode::getfield, Opcode::invokespecial) ||
                              op == Opcode::invokeinterface || op == Opcode::arraylength;
    if ((dereferences || refuses_null(at)) && operand(at, 0).is_reference())
      note("({} != null)", operand(at, 0));
    const std::vector<std::size_t> successors = flow_.successors(at.index);
    if (successors.size() == 2 && successors[0] != successors[1])
      note(next == successors[0] ? fmt::runtime("{}") : fmt::runtime("(not {})"), {jumps_if(at)});
  }

  std::string jumps_if(const At& at) {
    constexpr std::array kSigns{"=",  "!=", "<",
                                ">=", ">",  "<="};  // from ifeq on, and from if_icmpeq on
    const Opcode op = at.op();
    Term a = operand(at, 0), b = op <= Opcode::ifle ? Term{"0", "I"} : second(at);
    if ((op == Opcode::ifnull || op == Opcode::ifnonnull) && a.is_reference() && !a.text.empty())
      return fmt::format("({} {} null)", a.text, kSigns[offset(Opcode::ifnull, op)]);
    if (op > Opcode::if_icmple) return {};
    if (a.type == "Z" && op <= Opcode::ifne && !a.text.empty())
      return op == Opcode::ifeq ? fmt::format("(not {})", a.text) : a.text;
    if (const Def def = *flow_.operands(at.index)[0].defs.begin();
        op <= Opcode::ifle && def >= 0 && at.def(def).op() == Opcode::lcmp) {
      a = operand(at.def(def), 0);
      b = second(at.def(def));
    }
    if (!a.is_number() || !b.is_number()) return {};
    return fmt::format("({} {} {})", a.text, kSigns[offset(Opcode::ifeq, op) % 6], b.text);
  }

  Term result(const At& at) {
    const auto unary = [&](std::string_view sign, const std::string& type) {
      const Term& a = operand(at, 0);
      return a.is_number() ? Term{fmt::format("({} {})", sign, a.text), type} : Term{};
    };
    switch (const Opcode op = at.op()) {
      case Opcode::iinc: {
        const auto by = std::get<classfile::Increment>(at.instruction().operand).by;
        return binary(operand(at, 0), '+', {std::to_string(by), "I"});
      }
      case Opcode::ineg:
      case Opcode::lneg: return unary("-", operand(at, 0).type);
      case Opcode::i2l: return unary("long", "J");
      case Opcode::l2i: return unary("int", "I");
      case Opcode::iand:
      case Opcode::land: return binary(operand(at, 0), '&', second(at));
      case Opcode::newarray:
      case Opcode::anewarray:
      case Opcode::multianewarray: return new_array(at);
      case Opcode::invokestatic: return refuses_null(at) ? operand(at, 0) : Term{};
      case Opcode::arraylength: return length_of(operand(at, 0));
      case Opcode::getfield:
      case Opcode::putfield: return access(at);
      default:
        if (!is_within(op, Opcode::iadd, Opcode::drem)) return constant(at);
        return binary(operand(at, 0), "+-*/%"[offset(Opcode::iadd, op) / 4], second(at));
    }
  }

  Term constant(const At& at) {
    const auto* n = std::get_if<classfile::Immediate>(&at.instruction().operand);
    if (n != nullptr && at.op() == Opcode::lconst_0) return {fmt::format("{}L", n->value), "J"};
    if (n != nullptr && !is_within(at.op(), Opcode::fconst_0, Opcode::dconst_0))
      return {std::to_string(n->value), "I"};
    const auto* named = std::get_if<classfile::PoolOperand>(&at.instruction().operand);
    const classfile::Constant* c = named == nullptr ? nullptr : &m_.file().pool[named->constant];
    if (const auto* i = std::get_if<classfile::IntegerConstant>(c))
      return {std::to_string(i->value), "I"};
    if (const auto* l = std::get_if<classfile::LongConstant>(c))
      return {fmt::format("{}L", l->value), "J"};
    return {};
  }

  static Term binary(const Term& a, char sign, const Term& b) {
    if (!a.is_number() || !b.is_number()) return {};
    // A divisor that is not a positive constant may be 0.
    if ((sign == '/' || sign == '%') && (b.text[0] < '1' || b.text[0] > '9')) return {};
    return {fmt::format("({} {} {})", a.text, sign, b.text), a.type};
  }

  static Term length_of(const Term& array) {
    if (array.text.empty() || !array.type.starts_with('[')) return {};
    return {array.type == kNewArray ? array.text : fmt::format("({} $ length)", array.text), "I"};
  }

  Term new_array(const At& at) {
    const Term& length = operand(at, 0);
    note("({} >= 0)", length);
    if (at.operands().size() == 1)
      return length.text.empty() ? Term{} : Term{length.text, std::string(kNewArray)};
    note("({} >= 0)", operand(at, 1));
    return {length.text, std::string(kNewArray), operand(at, 1).text};
  }

  /// Only the class's own fields count: an object of another class may still be under construction.
  Term access(const At& at) {
    const auto place = code_.field(at);
    if (!place || place->owner != m_.place.owner || !is_lasting(code_, *place)) return {};
    const std::string_view name = place->field->name;
    if (at.op() == Opcode::putfield) return run.fields[name] = operand(at, 1);
    if (m_.is_this(flow_.operands(at.index)[0]))
      return run.fields.contains(name) ? run.fields[name] : Term{};
    const Term& holder = operand(at, 0);
    if (holder.text.empty() || holder.type != fmt::format("L{};", place->owner->name)) return {};
    return typed(field_text(holder.text, *place), place->field->type);
  }

  OwnCode& code_;
  const OwnMethod& m_;
  const Flow flow_;
  std::map<Def, Term> terms_{};
};

/// Assertions are switched on, so the jump around one is never taken.
bool skips_assertion(const At& at) {
  if (at.op() != Opcode::ifne || at.index == 0) return false;
  const At before{at.in, at.index - 1};
  return before.op() == Opcode::getstatic && at.operands()[0].is(static_cast<Def>(before.index)) &&
         field_of(at.in->file(), before.instruction()).name == classfile::kAssertionsOff;
}

std::optional<std::vector<Trace>> returning_traces(const OwnMethod& m) {
  if (!m.place.method->code->handlers.empty()) return {};
  std::vector<Trace> runs{{0}};
  for (std::size_t n = 0; n < runs.size(); ++n)
    for (At at{&m, runs[n].back()}; !m.flow.successors(at.index).empty();
         at.index = runs[n].back()) {
      const std::vector<std::size_t> next = m.flow.successors(at.index);
      if (std::ranges::min(next) <= at.index || runs.size() + next.size() > kMostRuns) return {};
      for (std::size_t other = 0; other + 1 < next.size() && !skips_assertion(at); ++other)
        runs.emplace_back(runs[n]).push_back(next[other]);
      runs[n].push_back(next.back());
    }
  std::erase_if(runs, [&](const Trace& run) { return At{&m, run.back()}.op() != Opcode::return_; });
  return runs.size() > kMostReturningRuns ? std::nullopt : std::optional(runs);
}

/// Other code sees the object before the constructor has accepted it.
bool is_seen_early(OwnCode& code, const OwnMethod& m) {
  for (At at{&m, 0}; at.index < m.code().size(); ++at.index) {
    if (!is_within(at.op(), Opcode::invokevirtual, Opcode::invokedynamic)) continue;
    const bool constructs = at.op() == Opcode::invokespecial && at.called().name == "<init>";
    for (std::size_t n = constructs ? 1 : 0; n < at.operands().size(); ++n)
      if (at.operands()[n].defs.contains(parameter(0))) return true;
  }
  return leaks_this(code, m, std::vector<bool>(m.code().size(), true));
}

}  // namespace

std::string field_text(const std::string& of, const FieldPlace& place) {
  const classfile::Field& f = *place.field;
  const std::string read =
      fmt::format("({} $ {{field {} {} {}}})", of, place.owner->name, f.name, f.descriptor);
  return is_among(f.descriptor, "B C S") ? fmt::format("(int {})", read) : read;
}

bool is_left_empty(OwnCode& code, const FieldPlace& field) {
  return field.field->flags.is_transient() &&
         std::ranges::any_of(code.subtypes(field.owner->name), [&](const Klass* k) {
           return code.hierarchy().is_below(k->name, "java/io/Serializable");
         });
}

bool delegates(const OwnMethod& constructor) {
  for (At at{&constructor, 0}; at.index < constructor.code().size(); ++at.index)
    if (at.op() == Opcode::invokespecial && at.is_on_this() && at.called().name == "<init>")
      return at.called().owner.name == constructor.file().name;
  return false;
}

std::optional<std::vector<Run>> returning_runs(OwnCode& code, const OwnMethod& constructor) {
  if (code.hierarchy().verify(constructor.place) || is_seen_early(code, constructor)) return {};
  const auto traces = returning_traces(constructor);
  if (!traces) return {};
  std::vector<Run> all;
  for (const Trace& trace : *traces) all.push_back(Terms(code, constructor, trace).run);
  return all;
}

}  // namespace heapsum::assumptions
