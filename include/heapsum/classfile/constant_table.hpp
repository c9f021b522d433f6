// SPDX-License-Identifier: Apache-2.0
// The constant pool of a class file that is being written [jvms, 4.4]. Equal constants get one index, whichever class file
// they come from, so that equal code becomes equal bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include <heapsum/classfile/assembler.hpp>

namespace heapsum::classfile {

/// Returns the number in so many bytes, the highest first.
std::string big_endian(std::uint64_t number, unsigned bytes);
inline std::string u2(std::size_t number) { return big_endian(number, 2); }

/// The class file that constants are copied from.
struct ConstantSource {
  const ClassFile& file;
  /// Returns the name that a reference to a field or method gets.
  std::function<std::string(const MemberName&)> name_of = &MemberName::name;
};

class ConstantTable {
 public:
  std::size_t utf8(std::string_view text);
  std::size_t class_named(std::string_view name);
  std::size_t string(std::string_view text);
  std::size_t field(const MemberName& field);
  std::size_t method(const MemberName& method);
  std::size_t interface_method(const MemberName& method);
  std::size_t copy(const ConstantSource& from, PoolIndex constant);

  /// Returns the operand `count` of invokeinterface.
  [[nodiscard]] std::size_t argument_slots(std::size_t method) const { return slots_.at(method); }
  std::string attribute(std::string_view name, const std::string& content);
  /// Returns the BootstrapMethods attribute; empty if no constant needs it.
  std::string bootstrap_methods();
  [[nodiscard]] bool is_too_large() const { return count_ > 0xffff; }
  [[nodiscard]] std::string bytes() const { return u2(count_) + bytes_; }

 private:
  std::size_t intern(unsigned tag, const std::string& content);
  std::size_t name_and_type(std::string_view name, std::string_view descriptor);
  std::size_t member(unsigned tag, const MemberName& member);
  std::size_t computed(unsigned tag, const ConstantSource& from, std::size_t bootstrap,
                       std::size_t type);

  std::map<std::string, std::size_t> known_{}, bootstraps_{};
  std::map<std::size_t, std::size_t> slots_{};
  std::string bytes_{}, bootstrap_bytes_{};
  static constexpr std::size_t kMostNested = 32;  // computed constants
  std::size_t count_ = 1, depth_ = 0;
};

/// Returns the class file with other names for some classes. Strings and all attributes stay, so a JVM can run it.
std::string with_class_names(std::string_view class_file,
                             const std::map<std::string, std::string>& names);

/// The same for fields and methods, where they are declared and where a reference names their declaring class.
std::string with_member_names(std::string_view class_file,
                              const std::map<MemberName, std::string>& names);

}  // namespace heapsum::classfile
