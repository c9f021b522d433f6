// SPDX-License-Identifier: Apache-2.0
// Propagates constants through the entry, once for each index around the constants of the code and at the ends of `int`.
#include "constant_limits.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/jdk.hpp>

namespace heapsum::blame {

namespace {

using analysis::Def;
using analysis::Point;
using classfile::Opcode;

constexpr int kDeepestProbe = 4;
constexpr std::size_t kMostProbedSteps = 100'000, kMostProbedIndices = 2;
constexpr std::int32_t kHugeIndex = 1 << 30;

struct Probed {
  enum class Kind : std::uint8_t { unreached, number, callers_array, unknown };
  Kind kind = Kind::unreached;
  std::int32_t number = 0;  // of an array: its dimensions

  static Probed of(std::int64_t value) { return {Kind::number, static_cast<std::int32_t>(value)}; }
  static Probed unknown() { return {Kind::unknown}; }
  bool operator==(const Probed&) const = default;
  [[nodiscard]] bool is_number() const { return kind == Kind::number; }
  [[nodiscard]] Probed joined(const Probed& other) const {
    if (kind == Kind::unreached) return other;
    return other.kind == Kind::unreached || other == *this ? *this : unknown();
  }
};

/// The results of all probes of one failure.
struct ProbeResults {
  analysis::Code& code;
  const CodeLine& failing;
  std::set<std::int32_t> constants{};
  std::size_t steps = 0;
  bool has_access = false;
  bool has_doubt = false;  // an index may be negative or huge, or the code may know a length
};

class ProbedMethod {
 public:
  ProbedMethod(ProbeResults& results, classfile::MethodPlace method, std::vector<Probed> slots,
               int depth)
      : results_(results), method_(method), slots_(std::move(slots)), depth_(depth) {}

  /// Returns the result, which is unreached if the method cannot return.
  Probed run() && {
    const analysis::Flow& flow = results_.code.flow(method_);
    results_.has_doubt |= !flow.is_understood();
    while (!results_.has_doubt && std::exchange(has_changed_, false))
      for (const std::size_t index : reached_) step({method_, index}, flow);
    return result_;
  }

 private:
  void step(const Point& at, const analysis::Flow& flow) {
    results_.has_doubt |= ++results_.steps > kMostProbedSteps;
    std::vector<Probed> operands;
    // A load or a store only moves a value, and its words have no definitions.
    for (const analysis::Word& word : flow.operands(at.index))
      if (!word.defs.empty()) operands.push_back(value_of(word));
    if (std::ranges::count(operands, Probed{}) > 0) return;
    const Probed value = evaluated(at, operands);
    Probed& known = values_[static_cast<Def>(at.index)];
    has_changed_ |= known.joined(value) != known;
    known = known.joined(value);
    const std::optional<bool> is_taken = jumps(at.op(), operands);
    const std::vector<std::size_t> successors = flow.successors(at.index);
    // An empty `if` jumps to the next instruction.
    if (is_taken == true && std::ranges::count(successors, at.index + 1) == std::ssize(successors))
      has_changed_ |= reached_.insert(at.index + 1).second;
    for (const std::size_t next : successors)
      if (next == at.index + 1 ? value != Probed{} && is_taken != true : is_taken != false)
        has_changed_ |= reached_.insert(next).second;
  }

  Probed value_of(const analysis::Word& word) {
    Probed all;
    bool has_array = false;
    for (const Def def : word.defs) {
      if (def == analysis::kUnknownDef) return Probed::unknown();
      const Probed one = def < 0 ? slots_.at(static_cast<std::size_t>(-1 - def)) : values_[def];
      has_array |= one.kind == Probed::Kind::callers_array;
      all = all.joined(one);
    }
    results_.has_doubt |= has_array && all == Probed::unknown();
    return all;
  }

  static std::optional<bool> jumps(Opcode op, const std::vector<Probed>& operands) {
    if (!is_within(op, Opcode::ifeq, Opcode::if_icmple) ||
        !std::ranges::all_of(operands, &Probed::is_number))
      return {};
    const std::int32_t a = operands[0].number, b = operands.size() > 1 ? operands[1].number : 0;
    const std::array outcomes{a == b, a != b, (a < b), a >= b, (a > b), a <= b};
    return outcomes.at(offset(Opcode::ifeq, op) % outcomes.size());
  }

  Probed evaluated(const Point& at, const std::vector<Probed>& operands) {
    const Opcode op = at.op();
    if (const auto constant = constant_at(at)) {
      results_.constants.insert(*constant);
      return Probed::of(*constant);
    }
    if (analysis::is_element_access(op)) return accessed(at, operands);
    if (classfile::is_call(op)) return called(at, operands);
    if (is_within(op, Opcode::ireturn, Opcode::return_))
      result_ = result_.joined(op == Opcode::ireturn ? operands[0] : Probed::unknown());
    if (op != Opcode::ifnull && op != Opcode::ifnonnull) note_use(operands);
    if (operands.empty() || !std::ranges::all_of(operands, &Probed::is_number))
      return Probed::unknown();
    const std::int64_t a = operands.front().number, b = operands.back().number;
    if (const auto* by = std::get_if<classfile::Increment>(&at.instruction().operand))
      return Probed::of(a + by->by);
    if (op == Opcode::iadd || op == Opcode::isub)
      return Probed::of(op == Opcode::iadd ? a + b : a - b);
    if (op == Opcode::iand || op == Opcode::ior)
      return Probed::of(op == Opcode::iand ? a & b : a | b);
    return op == Opcode::imul ? Probed::of(a * b) : Probed::unknown();
  }

  static std::optional<std::int32_t> constant_at(const Point& at) {
    const classfile::Instruction& i = at.instruction();
    if (const auto* immediate = std::get_if<classfile::Immediate>(&i.operand))
      return immediate->value;
    if (at.op() != Opcode::ldc) return {};
    const auto* number = std::get_if<classfile::IntegerConstant>(
        &at.file().pool[std::get<classfile::PoolOperand>(i.operand).constant]);
    return number != nullptr ? std::optional(number->value) : std::nullopt;
  }

  /// Whatever else gets the array may read its length.
  void note_use(const std::vector<Probed>& operands) {
    results_.has_doubt |=
        std::ranges::count(operands, Probed::Kind::callers_array, &Probed::kind) > 0;
  }

  /// A row of the caller's matrix is the caller's too.
  Probed accessed(const Point& at, const std::vector<Probed>& operands) {
    const Probed &array = operands[0], &index = operands[1];
    const CodeLine& failing = results_.failing;
    const classfile::Pc pc = at.instruction().pc;
    if (at.in.method == failing.method &&
        (failing.instruction ? failing.instruction == pc
                             : at.in.method->code->line_of(pc) == failing.line)) {
      results_.has_access = true;
      results_.has_doubt |= array.kind != Probed::Kind::callers_array || !index.is_number() ||
                            index.number < 0 || index.number > kHugeIndex;
    }
    const bool is_row = array.kind == Probed::Kind::callers_array && array.number > 1;
    return is_row ? Probed{array.kind, array.number - 1} : Probed::unknown();
  }

  Probed called(const Point& at, const std::vector<Probed>& operands) {
    const classfile::MethodRef& ref = at.called();
    if (analysis::is_null_check(ref)) return Probed::unknown();
    if (ref.owner.name == "java/util/Objects" && ref.name == "checkIndex" &&
        ref.descriptor == "(II)I" && std::ranges::all_of(operands, &Probed::is_number))
      return operands[0].number >= 0 && operands[0].number < operands[1].number ? operands[0]
                                                                                : Probed{};
    const auto callee = analysis::direct_target(results_.code.hierarchy(), ref);
    const bool learns_nothing =
        std::ranges::count(operands, Probed::unknown()) == std::ssize(operands);
    if (callee && depth_ < kDeepestProbe && !learns_nothing)
      return ProbedMethod(results_, *callee, operands, depth_ + 1).run();
    results_.has_doubt |= callee && callee->method == results_.failing.method;
    note_use(operands);
    return Probed::unknown();
  }

  ProbeResults& results_;
  classfile::MethodPlace method_;
  std::vector<Probed> slots_;  // of the parameters
  int depth_;
  std::set<std::size_t> reached_{0};
  std::map<Def, Probed> values_{};
  Probed result_{};
  bool has_changed_ = true;
};

std::set<std::int32_t> indices_around(const std::set<std::int32_t>& constants) {
  std::set<std::int32_t> all{std::numeric_limits<std::int32_t>::min(), -1, 0,
                             std::numeric_limits<std::int32_t>::max()};
  for (const std::int64_t constant : constants)
    for (const std::int64_t index : {constant - 1, constant, constant + 1})
      all.insert(static_cast<std::int32_t>(index));
  return all;
}

/// `probed` are the slots of one or two numbers. A probe may meet further constants, which then get their turn.
bool keeps_index_small(ProbeResults results, const classfile::MethodPlace& entry,
                       std::vector<Probed> slots, const std::vector<std::size_t>& probed) {
  for (std::set<std::int32_t> done; done != indices_around(results.constants);) {
    done = indices_around(results.constants);
    for (const std::int32_t first : done)
      for (const std::int32_t second : probed.size() > 1 ? done : std::set{0}) {
        slots[probed.back()] = Probed::of(second);
        slots[probed.front()] = Probed::of(first);
        ProbedMethod(results, entry, slots, 0).run();
        if (results.has_doubt) return false;
      }
  }
  return results.has_access;
}

}  // namespace

bool has_only_constant_limits(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                              const ArgumentFlow& index) {
  if (stack.empty() || index.parameters.none() || index.parameters.count() > kMostProbedIndices)
    return false;
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  const classfile::MethodPlace entry{&hierarchy.find(std::string(stack.back().file->name)),
                                     stack.back().method};
  std::vector<Probed> slots(entry.method->flags.is_static() ? 0 : 1, Probed::unknown());
  std::vector<std::size_t> probed;
  std::map<std::size_t, std::int32_t> arrays;  // the dimensions, by slot
  for (std::size_t n = 0; const classfile::FieldType& type : entry.method->type->parameters) {
    if (const std::size_t number = n++;
        number < index.parameters.size() && index.parameters[number]) {
      if (classfile::descriptor_of(type) != "I") return false;
      probed.push_back(slots.size());
    }
    if (type.is_array()) arrays[slots.size()] = static_cast<std::int32_t>(type.dimensions);
    slots.insert(slots.end(), type.slots(), Probed::unknown());
  }
  if (probed.empty()) return false;
  analysis::Code code(hierarchy, {});
  // Each array has its turn, since the code may well measure the others.
  return std::ranges::any_of(arrays, [&](const auto& array) {
    std::vector<Probed> given = slots;
    given[array.first] = {Probed::Kind::callers_array, array.second};
    return keeps_index_small({code, stack.front()}, entry, std::move(given), probed);
  });
}

}  // namespace heapsum::blame
