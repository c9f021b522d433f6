// SPDX-License-Identifier: Apache-2.0
// All that a caller in the package can do with a structure, as its class files say.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/callers/protocol.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/closure/closure.hpp>
#include <heapsum/closure/twins.hpp>
#include <heapsum/drivers/call_drivers.hpp>

#include <fmt/format.h>

namespace heapsum::closure {

using callers::behind_bridge, callers::holds_state, callers::is_accessible, callers::is_nameable;
using callers::is_plain_value, callers::is_stateless, callers::IteratorCall;

/// An operand of this type is an element. It replaces Object.
inline constexpr std::string_view kElement = "java/lang/Comparable";
inline constexpr std::string_view kComparator = "java/util/Comparator";

struct Member {
  drivers::Callable callable;
  std::string receiver{};                       // its exact class
  const classfile::ClassFile* owner = nullptr;  // of the method
  const classfile::Method* method = nullptr;    // that runs; null for a field
  bool is_observer = false;                     // it neither changes nor hands out any state
  bool is_internal =
      false;  // a helper of public methods, whose preconditions a caller need not know
  /// By operand, the numbers of the surface's makers.
  std::map<std::size_t, std::vector<std::size_t>> makers{};
  std::string invariant{};  // if set, it is no call of a caller, and must return true
  IteratorCall protocol = IteratorCall::other;
  bool is_excluded = false;
  /// It takes only values and elements, and returns no view but an iterator or the keys.
  bool is_plain = false;
  bool returns_no_handle = false;
  /// In a pair: the JDK has it for every such object. It runs only if the other version has its own.
  bool is_default = false;
  std::string pattern{};  // for --exclude

  /// The same for a member of the other version.
  [[nodiscard]] std::string signature() const;
  /// "Line.at(int)"
  [[nodiscard]] std::string shown() const;
};

class Observers;

class Surface {
 public:
  /// `held` has the exact classes of the objects that the caller may keep.
  Surface(callers::Api& api, const Request& request, const std::set<std::string>& held);

  [[nodiscard]] callers::Api& api() const { return api_; }
  [[nodiscard]] const std::string& owner() const { return request_.owner; }
  [[nodiscard]] const std::vector<Member>& members() const { return members_; }
  /// They make the arguments that the code looks into.
  [[nodiscard]] const std::vector<drivers::Callable>& makers() const { return makers_; }
  /// Only public calls count, under the trusted facts of --inputs built.
  [[nodiscard]] bool is_trusting() const { return request_.aim == Aim::any_failure; }
  [[nodiscard]] bool is_pair() const { return request_.other.has_value(); }
  /// The class is the owner or its twin.
  [[nodiscard]] bool is_owner(const std::string& name) const {
    return without_twins(name) == request_.owner;
  }
  /// The descriptor is empty if it is not known. Only a pattern for all overloads then matches.
  [[nodiscard]] bool excludes(const std::string& of, std::string_view method,
                              std::string_view descriptor) const;
  /// Returns the pattern for --exclude that names this method of the class, and no other overload.
  [[nodiscard]] std::string pattern_of(const std::string& of, const classfile::Method& m) const;
  /// The class can hold other objects than strings and boxes.
  [[nodiscard]] bool has_room_for_objects() const;
  /// Callers use objects of the class as collections or iterators.
  [[nodiscard]] bool is_container(const std::string& name) const;
  /// In a pair: the versions differ in a method of the class that has this lowered name.
  [[nodiscard]] bool has_changed(const std::string& of, std::string_view lowered) const;
  /// In a pair: objects of these classes with the same fields answer each call alike.
  [[nodiscard]] bool behave_alike(const std::string& was, const std::string& now) const;
  /// A member has a parameter of type Random.
  [[nodiscard]] bool takes_generator() const;
  /// In a pair: the default methods of the JDK that the new version takes from another interface. They are not called.
  [[nodiscard]] const std::set<std::string>& other_defaults() const { return other_defaults_; }
  /// Returns the member of the new version for a receiver of this class, which is empty if there is none; null if it has none.
  [[nodiscard]] const Member* twin_of(const Member& m, const std::string& receiver) const;
  /// With --inputs built: callers keep the protocol on objects of the class.
  [[nodiscard]] bool is_iterator(const std::string& name) const {
    return iterators_.contains(name);
  }
  /// Returns the member that must return true before this one, or null.
  [[nodiscard]] const Member* test_before(const Member& m) const;
  /// The fields, setters and constructors that callers are trusted not to use.
  [[nodiscard]] const std::set<std::string>& encapsulated() const { return encapsulated_; }
  /// The methods that only the public ones call.
  [[nodiscard]] const std::set<std::string>& helpers() const { return helpers_; }
  /// Callers are trusted not to construct it.
  [[nodiscard]] bool is_node(const std::string& name) const { return nodes_.contains(name); }
  [[nodiscard]] const std::vector<Obstacle>& obstacles() const { return obstacles_; }
  /// The classes that share private members with a held class or one of its supertypes.
  [[nodiscard]] const std::set<std::string>& inside() const { return inside_; }
  /// Its own classes are those inside.
  [[nodiscard]] analysis::CallGraph& calls() const { return *calls_; }
  [[nodiscard]] const std::set<std::string>& held() const { return held_; }
  /// All objects of the class come from the members.
  [[nodiscard]] bool is_built_inside(const std::string& name) const;
  /// The class is an exception inside whose code uses nothing else of the structure.
  [[nodiscard]] bool is_plain_exception(const std::string& name) const;
  /// With --inputs built: the class is an iterator of the program or is in the same source file, and is no exception.
  [[nodiscard]] bool is_beside(const std::string& name) const;
  /// A caller can do nothing with an object of this exact class.
  [[nodiscard]] bool is_inert(const std::string& name) const;
  [[nodiscard]] bool has_writable_fields(const std::string& name) const;
  /// A parameter with this descriptor takes an object of the class as more than an element.
  [[nodiscard]] bool takes(const std::string& descriptor, const std::string& name) const;
  /// No call and no static field can connect objects that were created apart.
  [[nodiscard]] bool keeps_objects_apart() const;

 private:
  struct Uses {
    std::vector<Member> members{};
    std::set<std::string> writable{};  // fields
  };

  [[nodiscard]] Uses uses_of(const std::string& name) const;
  [[nodiscard]] bool is_taken(const std::string& name, const Member& by) const;
  [[nodiscard]] bool is_idle_constructor(const Member& m) const;
  [[nodiscard]] bool is_declared_inside(const classfile::Method& m) const;
  [[nodiscard]] bool is_foreign_iterator(const std::string& name) const;
  [[nodiscard]] bool is_returned_as(const std::string& type) const;
  [[nodiscard]] bool is_reached_through(const std::string& name, const Member& m) const;
  [[nodiscard]] bool is_inherited_anew(const Member& m) const;
  [[nodiscard]] bool is_beyond_model(const Member& m) const;
  void compare_interfaces(const std::string& name);
  void add_method(Member m, Uses& to) const;
  void add_field(const Member& read, const classfile::Field& f, Uses& to) const;
  void mark_internal();
  void note_inheritable(const classfile::ClassFile& c, const Observers& observers);
  void add_inside(const std::string& held);
  void add_statics(const classfile::ClassFile& c);
  void add_makers(Member& m);
  void add_maker(Member& m, std::size_t operand, const drivers::Callable& maker);

  // public_calls.cpp
  void keep_public_calls();
  bool is_left_to_trust(const Member& m);
  void add_equals();
  void add_protocol();
  void describe_members();
  void add_invariant(const std::string& name);

  // patterns.cpp
  void add_patterns();

  callers::Api& api_;
  const Request& request_;
  std::set<std::string> nodes_{}, encapsulated_{}, helpers_{}, iterators_{}, other_defaults_{};
  std::vector<drivers::Callable> makers_{};
  std::set<std::string> held_, inside_{};
  std::unique_ptr<analysis::CallGraph> calls_{};
  std::vector<Member> members_{};
  std::vector<Obstacle> obstacles_{};
  mutable std::map<std::pair<std::string, std::string>, bool>
      alike_{};  // the answers of behave_alike
  bool has_static_state_ = false;
};

/// Returns "(int, Entry)".
std::string parameter_list(const classfile::Method& m);
/// Returns the class that a descriptor names; empty for a primitive type or an array.
std::string class_in(const std::string& descriptor);

drivers::Callable callable_of(classfile::Opcode opcode, std::string_view owner,
                              const auto& member) {
  drivers::Callable c{
      {std::string(owner), std::string(member.name), std::string(member.descriptor)}, opcode};
  const std::string own = fmt::format("L{};", owner);
  if (c.has_receiver()) c.operands.push_back(own);
  c.result = opcode == classfile::Opcode::invokespecial
                 ? own
                 : c.name.descriptor.substr(c.name.descriptor.find(')') + 1);
  if (const auto type = classfile::parse_method_descriptor(member.descriptor))
    for (classfile::FieldType parameter : type->parameters) {
      if (parameter.class_name == classfile::kObject && !parameter.is_array())
        parameter.class_name = kElement;
      c.operands.push_back(descriptor_of(parameter));
    }
  return c;
}

}  // namespace heapsum::closure
