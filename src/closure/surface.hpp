// SPDX-License-Identifier: Apache-2.0
// All that a caller in the package can do with a structure, as its class files say.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/closure/closure.hpp>
#include <heapsum/programs/call_drivers.hpp>

namespace heapsum::closure {

/// An operand of this type is an element. It replaces Object.
inline constexpr std::string_view kElement = "java/lang/Comparable";

struct Member {
  programs::Callable callable;
  std::string receiver{};                       // its exact class
  const classfile::ClassFile* owner = nullptr;  // of the method
  const classfile::Method* method = nullptr;    // that runs; null for a field
  bool is_observer = false;                     // it neither changes nor hands out any state
  bool is_internal =
      false;  // a helper of public methods, whose preconditions a caller need not know

  /// "Line.at(int)"
  [[nodiscard]] std::string shown() const;
};

class Observers;

class Surface {
 public:
  /// `held` has the exact classes of the objects that the caller may keep.
  Surface(programs::Api& api, const std::set<std::string>& held);

  [[nodiscard]] programs::Api& api() const { return api_; }
  [[nodiscard]] const std::vector<Member>& members() const { return members_; }
  [[nodiscard]] const std::vector<Obstacle>& obstacles() const { return obstacles_; }
  /// The classes that share private members with a held class or one of its supertypes.
  [[nodiscard]] const std::set<std::string>& inside() const { return inside_; }
  [[nodiscard]] const std::set<std::string>& held() const { return held_; }
  /// All objects of the class come from the members.
  [[nodiscard]] bool is_built_inside(const std::string& name) const;
  /// The class is an exception inside whose code uses nothing else of the structure.
  [[nodiscard]] bool is_plain_exception(const std::string& name) const;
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
  void add_method(Member m, Uses& to) const;
  void mark_internal();
  void note_inheritable(const classfile::ClassFile& c, const Observers& observers);
  void add_inside(const std::string& held);
  void add_statics(const classfile::ClassFile& c);

  programs::Api& api_;
  std::set<std::string> held_, inside_{};
  std::vector<Member> members_{};
  std::vector<Obstacle> obstacles_{};
  bool has_static_state_ = false;
};

/// The class is String or a box.
bool is_value_class(std::string_view name);
/// Returns the class that a descriptor names; empty for a primitive type or an array.
std::string class_in(const std::string& descriptor);

}  // namespace heapsum::closure
