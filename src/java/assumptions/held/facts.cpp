// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include <fmt/format.h>

#include "nest.hpp"

namespace heapsum::assumptions::held {

namespace {

/// A part of a fact, in both languages.
struct Words {
  std::string javalite, java;
};

Words number(std::int64_t n) { return {std::to_string(n), std::to_string(n)}; }

Words infix(const Words& a, std::string_view op, const Words& b) {
  const std::string_view in_java = op == "=" ? "==" : op == "or" ? "||" : op;
  return {fmt::format("({} {} {})", a.javalite, op, b.javalite),
          fmt::format("{} {} {}", a.java, in_java, b.java)};
}

const Words kNullWord{"null", "null"};

class Facts {
 public:
  explicit Facts(const Group& group) : group_(group), v_(*group.values) {
    for (Id a = 1; a < v_.size(); ++a) said_.push_back(range_to_say(a));
    // What an array is at least as long as must be free to be small, too.
    for (Id a = 1; a < v_.size(); ++a)
      for (Id b = 1; b < v_.size(); ++b)
        if (is_shortened(b) && is_number(a) && (v_.most(a, b) == 0 || v_.most(a, b) == -1))
          said_[a].low = std::min<std::int64_t>(said_[a].low, 1);
  }

  std::vector<Fact> all() {
    for (Id a = 1; a < v_.size(); ++a) {
      if (field(a).flags.is_synthetic()) continue;
      of_one(a);
      for (Id b = 1; b < v_.size(); ++b)
        if (a != b && !field(b).flags.is_synthetic() && !field(a).flags.is_static()) of_two(a, b);
    }
    return std::move(all_);
  }

 private:
  [[nodiscard]] const classfile::Field& field(Id a) const { return *group_.fields[a - 1]; }
  [[nodiscard]] bool is_shortened(Id a) const {
    return said_[a].low < v_.range(a).low && field(a).type.is_array();
  }
  /// A boolean, or a reference that holds no array.
  [[nodiscard]] bool is_flag(Id a) const {
    const Range type = range_of(field(a).type);
    return type.high == type.low + 1;
  }
  /// A number, or an array that is always there.
  [[nodiscard]] bool is_number(Id a) const {
    return field(a).type.is_array() ? v_.range(a).low >= 0
                                    : !field(a).type.is_reference() && !is_flag(a);
  }

  [[nodiscard]] Range range_to_say(Id a) const {
    const Range type = range_of(field(a).type), known = v_.range(a);
    Range said{std::max(type.low, known.low), std::min(type.high, known.high)};
    if (field(a).type.is_array() && (said.low != said.high || said.low > kLongestInputArray))
      said = {std::min<std::int64_t>(said.low, 1), type.high};
    return said;
  }

  [[nodiscard]] Words name(Id a, const char* as) const { return {as, std::string(field(a).name)}; }
  [[nodiscard]] Words amount(Id a, const char* as) const {
    if (!field(a).type.is_array()) return name(a, as);
    return {fmt::format("({} $ length)", as), fmt::format("{}.length", field(a).name)};
  }
  /// It is true or an object; or it is not.
  [[nodiscard]] Words flag(Id a, const char* as, bool is_set) const {
    if (field(a).type.is_reference()) return infix(name(a, as), is_set ? "!=" : "=", kNullWord);
    return is_set ? name(a, as)
                  : Words{fmt::format("(not {})", as), fmt::format("!{}", field(a).name)};
  }
  void add(Id a, Id b, const Words& words, bool is_of_identity = false) {
    const Invariant it{&field(a), b == kZero ? nullptr : &field(b), words.javalite, 0,
                       is_of_identity};
    all_.push_back({{}, it, Ground::proved, words.java});
  }

  void of_one(Id a) {
    const classfile::FieldType& of = field(a).type;
    const Range said = said_[a], type = of.is_array() ? kNotNull : range_of(of);
    if (of.is_reference() ? said.low >= 0 : is_flag(a) && said.low == said.high)
      add(a, kZero, flag(a, "{0}", of.is_reference() || said.low == 1), of.is_reference());
    if (!is_number(a)) return;
    const Words it = amount(a, "{0}");
    if (said.low == said.high) {
      add(a, kZero, infix(it, "=", number(said.low)));
      if (of.is_array())
        std::get<Invariant>(all_.back().predicate).length = static_cast<std::uint32_t>(said.low);
      return;
    }
    if (said.low > type.low) add(a, kZero, infix(it, ">=", number(said.low)));
    if (said.high < type.high - 1) add(a, kZero, infix(it, "<=", number(said.high)));
    if (v_.zeros(a) > 0 && !of.is_array() && said.low >= v_.range(a).low)
      add(a, kZero, {"(({0} & 1) = 0)", fmt::format("{} % 2 == 0", it.java)});
  }

  void of_two(Id a, Id b) {
    if (a < b && field(a).type.is_reference() && field(a).descriptor == field(b).descriptor &&
        v_.are_apart(a, b)) {
      const Words differ = infix(name(a, "{0}"), "!=", name(b, "{1}"));
      add(a, b, said_[a].low >= 0 ? differ : infix(flag(a, "{0}", false), "or", differ), true);
    }
    const std::int64_t most = v_.most(a, b);
    if (most >= said_[a].high - said_[b].low) return;
    if (is_flag(a) && is_flag(b))
      add(a, b, infix(flag(a, "{0}", false), "or", flag(b, "{1}", true)));
    if (is_number(a) && is_number(b) && (most == 0 || most == -1))
      add(a, b, infix(amount(a, "{0}"), most == 0 ? "<=" : "<", amount(b, "{1}")));
  }

  const Group& group_;
  const Values& v_;
  std::vector<Range> said_{{0, 0}};  // by id
  std::vector<Fact> all_{};
};

}  // namespace

std::vector<Fact> Group::facts() const { return Facts(*this).all(); }

}  // namespace heapsum::assumptions::held
