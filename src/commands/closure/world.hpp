// SPDX-License-Identifier: Apache-2.0
// The program, the machine and the solver of one search, and the Java meaning of that program's classes and static fields.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <vector>

#include <heapsum/projects/targets.hpp>
#include <heapsum/task/engine.hpp>

#include "surface.hpp"

namespace heapsum::closure {

using guard::Formula;
using guard::NumberTerm;
using semantics::Heap;
using semantics::Location;
using semantics::Reference;
using semantics::Value;
using syntax::ClassId;
using syntax::ExprId;
using syntax::FieldSlot;

/// The object with the static fields.
inline constexpr Location kStatics = Location::input(0);

struct ClassFacts {
  std::string name{};  // internal; empty for a generated class
  bool is_array = false, is_inside = false;
  bool is_beside = false;   // see Surface::is_beside
  bool is_jdks = false;     // or generated, or an array
  bool is_value = false;    // a string or a box
  bool is_builder = false;  // of strings
  bool is_lambda = false;
  bool is_iterator = false;
  bool is_enum = false;
};

struct StaticFacts {
  std::string name{};
  bool is_state = false;    // otherwise it is the JDK's, or holds a literal
  bool can_change = false;  // it or its object
  bool is_exposed = false;  // code that the search does not run can change it or its object
  /// A JVM draws a seed, from which it computes the order of Set.of and Map.of.
  enum class Salt : std::uint8_t { none, seed, order } salt = Salt::none;
};

class World {
 public:
  /// Numbers of objects, by their class and by the class initializer that allocates them.
  using Tables = std::map<std::pair<ClassId, syntax::MethodId>, std::uint32_t>;

  World(const Surface& surface, std::shared_ptr<const programs::Target> menu, const Budget& budget);

  [[nodiscard]] const syntax::Program& program() const { return menu_->program; }
  [[nodiscard]] const lower::JavaNames& names() const { return *java_of(*menu_); }
  [[nodiscard]] const Surface& surface() const { return surface_; }
  guard::Terms& terms() { return terms_; }
  semantics::Machine& machine() { return engine_.machine; }
  [[nodiscard]] const semantics::Config& start() const { return start_; }
  /// Returns the call of a member in the menu; none if the menu could not be lowered.
  [[nodiscard]] std::optional<ExprId> item(std::size_t member) const;

  const ClassFacts& facts(ClassId of);
  const StaticFacts& facts(FieldSlot of_statics);
  /// Returns the Java name of a field, if it has one. The class is no array.
  [[nodiscard]] std::string name_of(ClassId of, FieldSlot slot) const;
  /// Returns the last field of that name; a blank value if the object has none.
  [[nodiscard]] Value field(const semantics::Object& object, std::string_view name) const;
  [[nodiscard]] std::optional<FieldSlot> slot_of(const semantics::Object& object,
                                                 std::string_view name) const;
  [[nodiscard]] std::uint32_t line_of(ExprId at) const;
  /// An undecided query counts as yes.
  bool may_hold(const guard::Path& path, Formula f);

  /// Each initializer runs once, so its objects are not among those that grow with the calls.
  void note_table(Tables::key_type table, std::uint32_t objects) {
    tables_[table] = std::max(tables_[table], objects);
  }
  [[nodiscard]] std::uint32_t objects_in_tables(ClassId of) const;

  void count_steps(std::uint64_t steps) { steps_ += steps; }
  [[nodiscard]] task::Work work() const;

 private:
  StaticFacts look_up(FieldSlot slot);

  const Surface& surface_;
  std::shared_ptr<const programs::Target> menu_;
  guard::Terms terms_{};
  guard::Evaluator values_{terms_};
  task::Engine engine_;
  semantics::Config start_;
  std::map<std::size_t, ExprId> items_{};
  Tables tables_{};
  std::deque<ClassFacts> classes_{};
  std::deque<StaticFacts> statics_{};
  std::map<FieldSlot, std::string> flags_{};  // the class whose initializer each one records
  std::size_t scanned_ = 0;                   // expressions, for the flags
  std::uint64_t steps_ = 0;
};

/// Returns null for a value that is not a reference.
inline Location location_of(const Value& v) {
  const auto* r = std::get_if<Reference>(&v);
  return r != nullptr ? r->location() : Location::null();
}

/// The value is null, false or 0, or an input that was never read.
bool is_blank(const Value& v);
Value blank_of(syntax::Type type);

}  // namespace heapsum::closure
