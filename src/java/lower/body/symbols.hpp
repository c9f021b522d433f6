// SPDX-License-Identifier: Apache-2.0
// The symbols of a relocatable body. A body is lowered once and linked into many programs, which differ in their names, facts and
// input classes. So the body holds a symbol wherever it needs one of these, and each program resolves the symbols for itself.
//
// A resolver outlives the program for which it was first called, so it captures values only.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <variant>
#include <vector>

#include "world/world.hpp"

namespace heapsum::lower {

/// The place in a program at which a hole is filled.
struct HoleSite {
  World& world;
  Span where;
  std::span<const syntax::ExprId> operands;

  [[nodiscard]] syntax::ExprId add(syntax::Node node) const;
  /// Adds a call of a static method.
  [[nodiscard]] syntax::ExprId call(const Member& method,
                                    std::span<const syntax::ExprId> arguments) const;
};

/// Makes the code of a hole. An empty one leaves the hole's first operand, or nothing if the hole is a statement.
using Filler = std::function<syntax::ExprId(const HoleSite&)>;
/// Calls the static method, if there is one, with the operands.
Filler call_of(std::optional<Member> method);
/// Is the Javalite expression, unless that is empty.
Filler code_of(std::string javalite);

/// Makes a method of a model part of the program.
Member model_in(World& world, const ModelName& name);

using Binding = std::variant<std::monostate, Member, Span, Filler>;
using Resolver = std::function<Binding(World&, const MethodPlace&)>;
using SymbolId = Id<struct SymbolTag>;

/// Replaces the name of a symbol with what it is bound to. Other names stay.
void bind_name(std::string& name, const std::vector<Binding>& bindings);
/// Does the same for a place.
Span bound_span(Span where, const std::vector<Binding>& bindings);

/// Collects the symbols of a body, and resolves them for the first program that needs it. Equal keys give one symbol.
/// A resolver takes the world, and may also take the method of the body.
class Symbols {
 public:
  Symbols(World& world, const MethodPlace& method) : world_(world), method_(method) {}

  /// `wrong` and `takes_receiver` are no symbols, so they must be the same in every program.
  template <typename Resolve>
  Member member(const std::string& key, Resolve resolve) {
    return member_of(add(key, std::move(resolve)));
  }
  /// `resolve` returns a Filler.
  template <typename Resolve>
  SymbolId hole(const std::string& key, Resolve resolve) {
    return add(key, std::move(resolve));
  }
  /// The same for a hole that stays empty in a program without input objects.
  template <typename Resolve>
  SymbolId input_hole(const std::string& key, Resolve resolve) {
    return add(key, [resolve = std::move(resolve)](World& world, const MethodPlace& method) {
      return world.entry.has_input() ? invoke(resolve, world, method) : Filler{};
    });
  }
  /// Tells each program something about the body.
  template <typename Tell>
  void note(const std::string& key, Tell tell) {
    add(key, [tell = std::move(tell)](World& world, const MethodPlace& method) {
      invoke(tell, world, method);
      return std::monostate{};
    });
  }

  std::string type_name(const Type& type);
  std::string class_of_objects();
  Span line(std::uint32_t number);
  Member field(const FieldPlace& place);
  Member call(const classfile::MethodRef& ref, CallKind kind);
  Member constructor(const classfile::MethodRef& ref);
  /// Returns a method that a model has.
  Member model(const ModelName& name);
  /// An input may have the type.
  void may_be_given(const std::string& type);

  std::vector<Resolver> take_resolvers() { return std::move(resolvers_); }
  std::vector<Binding> take_bindings() { return std::move(bindings_); }

 private:
  template <typename Resolve>
  static auto invoke(const Resolve& resolve, World& world, const MethodPlace& method) {
    if constexpr (std::is_invocable_v<const Resolve&, World&>)
      return resolve(world);
    else
      return resolve(world, method);
  }

  template <typename Resolve>
  SymbolId add(const std::string& key, Resolve resolve) {
    if (const auto known = by_key_.find(key); known != by_key_.end()) return known->second;
    return add_new(key, [resolve = std::move(resolve)](World& world, const MethodPlace& method) {
      return Binding(invoke(resolve, world, method));
    });
  }
  SymbolId add_new(const std::string& key, Resolver resolver);
  [[nodiscard]] Member member_of(SymbolId symbol) const;

  World& world_;
  MethodPlace method_;
  std::unordered_map<std::string, SymbolId> by_key_{};
  std::vector<Resolver> resolvers_{};
  std::vector<Binding> bindings_{};
};

/// A field or method in the form that a resolver can capture.
struct MemberName {
  explicit MemberName(const FieldPlace& place)
      : owner(place.owner->name), name(place.field->name), descriptor(place.field->descriptor) {}
  explicit MemberName(const classfile::MethodRef& ref)
      : owner(ref.owner.name), name(ref.name), descriptor(ref.descriptor) {}

  [[nodiscard]] std::string key(std::string_view kind) const;
  [[nodiscard]] FieldPlace field_in(World& world) const;
  /// The result points into this object, and has no parsed descriptor.
  [[nodiscard]] classfile::MethodRef method() const;

  std::string owner, name, descriptor;
};

}  // namespace heapsum::lower
