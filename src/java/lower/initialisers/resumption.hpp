// SPDX-License-Identifier: Apache-2.0
// Resumes a class initializer after a statement that reaches something unsupported.
//
// The path forks there. One side ends as unsupported, so the verdict is never safe. The other skips the rest of the
// statement, and the static fields that the statement may change are unknown: a primitive or a string is symbolic, and
// reading any other ends the path. Defects on that side are confirmed by replay, like all others.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "world/world.hpp"

namespace heapsum::lower {

class Resumption {
 public:
  explicit Resumption(World& world) : world_(world) {}

  /// Returns the job to lower instead. For an initializer of the program, its code has a handler around each statement.
  Job with_handlers(const Job& job);
  /// The method's body is left for later. A path that gets there must end, so that the caller lowers it.
  void never_skip(syntax::MethodId id) { deferred_.insert(id); }
  /// Connects the handlers to what is unsupported. All bodies must have been lowered.
  void finish();
  /// Does that for one body of a store, which any initializer may call. `code` is null for a generated method.
  void finish_alone(syntax::MethodId id, const MethodPlace* code);

 private:
  struct Statement {
    std::size_t first, end;  // instructions
    classfile::Pc handler;
  };
  struct Initialiser {
    const Klass* of;
    syntax::MethodId id;
    classfile::Method method;
    std::vector<Statement> statements{};
  };

  static std::optional<Initialiser> planned(const Job& job);
  void add_skip_class();
  void add_guards(const Klass& of);
  std::map<std::string, std::string> forgetting(const Initialiser& initialiser);
  std::vector<syntax::MethodId> reached_from(syntax::MethodId start);
  void prepare(const Initialiser& initialiser);
  std::string forgotten(const FieldPlace& field);
  [[nodiscard]] std::string guard_of(const syntax::Node& node) const;
  void let_skip(syntax::MethodId id);
  syntax::ExprId around(std::string_view text, syntax::ExprId inner);
  /// Puts each expression of the method for which there is a text into that text. Expressions keep their ids.
  using Wrapping = std::function<std::string(syntax::ExprId)>;
  void wrap(syntax::MethodId id, const Wrapping& text_for);

  World& world_;
  std::deque<Initialiser> initialisers_{};  // jobs point into them
  std::set<syntax::MethodId> deferred_{};
  std::set<const Klass*> guarded_{};
  std::map<syntax::MethodId, std::string> of_jdk_{};  // the JDK's initializers, with their classes
  std::map<std::string, std::vector<syntax::MethodId>> named_{};         // all methods
  std::map<std::pair<std::string, std::string>, std::string> guards_{};  // by class and field
};

}  // namespace heapsum::lower
