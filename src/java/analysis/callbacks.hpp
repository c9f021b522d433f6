// SPDX-License-Identifier: Apache-2.0
// The methods of the program that a call outside it may run: overrides of foreign methods, and lambdas.
//
// Each such method has *hooks*, by the type that declares it, and the table of the JDK says which hooks a call may use. That
// alone bounds the callbacks from above. A trace of the operands then picks those that the program's own code brings about.
#pragma once

#include <heapsum/analysis/calls.hpp>

#include "objects.hpp"

namespace heapsum::analysis {

enum class Hook : std::uint8_t {
  text,        // toString, and hashCode, which that of Object calls
  comparison,  // equals, hashCode and compareTo
  function,    // of Comparator and java.util.function
  container,   // of collections, maps and their entries
  iteration,   // of Iterable and the iterators
  task,        // of Runnable, AutoCloseable and the like, and of libraries
  value,       // of any other type of the JDK, such as CharSequence or OutputStream
};
using Hooks = Flags<Hook>;

/// A call of a method that the own classes do not have.
struct ForeignCall {
  Hooks hooks{};
  bool is_described = true;
};

class Callbacks {
 public:
  explicit Callbacks(Code& code) : code_(code) {}

  /// Takes a call or an invokedynamic. It has no hooks if it stays in the program.
  ForeignCall foreign_call(const Point& at);
  /// Returns the call that a method reference makes.
  ForeignCall foreign_call(const Function& function);

  std::vector<Target> assumed(Hooks hooks);
  /// Returns the lambdas that a call on an interface of the program may run.
  std::vector<Target> implementing(const classfile::MethodRef& ref);
  /// Returns those targets of both kinds whose objects flow to the instruction.
  const std::vector<Target>& evident(const Point& at);
  /// Returns the hooks by which the method may be called back; nothing if it is not a callback.
  std::optional<Hooks> hooks_of(const classfile::Method& method);

 private:
  struct Callback {
    Target target;
    Hooks hooks;
    std::string_view name, descriptor;
  };

  /// All that decides which callbacks of an operand are evident. The many calls of a library have few of these.
  struct Passing {
    std::string_view type;
    std::string_view name{}, descriptor{};  // of a virtual call on the operand
    bool may_use_elements = true, may_write = false;
    // NOLINTNEXTLINE(readability-implicit-bool-conversion): it is in the generated comparison
    auto operator<=>(const Passing&) const = default;
  };
  using Evident = std::map<TracedObject, std::vector<const Callback*>>;

  static Passing passing_of(const Point& at, std::size_t word);
  ForeignCall foreign_call(const classfile::MethodRef& ref, classfile::Opcode op,
                           const std::vector<bool>& is_inert);
  Hooks hooks_used_by(const std::string& owner, const classfile::MethodRef& ref,
                      const std::vector<bool>& is_inert);
  Hooks hooks_declared_by(const Klass& type, std::string_view name);
  Hooks with_iteration(Hooks hooks);
  const std::vector<Callback>& all();
  const std::vector<Callback>& of(const Klass& k);
  const std::vector<Callback>& of(const Function& function);
  bool is_evident(const Passing& passing, const TracedObject& object, const Callback& callback);
  const std::vector<const Callback*>& evident_of(const Passing& passing, const TracedObject& object,
                                                 Evident& known);

  Code& code_;
  ObjectTrace trace_{code_};
  std::optional<std::vector<Callback>> all_{};
  std::unordered_map<const classfile::Method*, Hooks> hooks_{};
  std::unordered_map<const void*, std::vector<Callback>> by_object_{};
  std::unordered_map<const classfile::Instruction*, std::vector<Target>> evident_{};
  std::map<Passing, Evident> by_passing_{};
};

}  // namespace heapsum::analysis
