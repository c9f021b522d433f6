// SPDX-License-Identifier: Apache-2.0
// A class file in its parts, to be changed and written again [jvms, 4.1]. Attributes stay bytes.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum::jml {

/// A big-endian number of so many bytes; what is beyond the end counts as 0.
std::size_t number_at(std::string_view bytes, std::size_t at, std::size_t size = 2);
/// Two bytes.
std::string two(std::size_t number);

struct RawClass {
  static constexpr char kUtf8 = 1, kInteger = 3, kDynamic = 17, kInvokeDynamic = 18;
  static constexpr std::size_t kPublic = 0x1, kPrivate = 0x2, kProtected = 0x4, kFinal = 0x10,
                               kBridge = 0x40, kInterface = 0x200, kSynthetic = 0x1000;

  struct Constant {
    char tag = 0;         // 0: index 0, or the second index of a long or double
    std::string bytes{};  // of a text: without its length
  };
  struct Attribute {
    std::size_t name;
    std::string bytes;
  };
  using Attributes = std::vector<Attribute>;
  struct Member {
    std::size_t flags, name, descriptor;
    Attributes attributes;
  };

  /// Nothing: the bytes end too early.
  static std::optional<RawClass> read(std::string_view bytes);
  [[nodiscard]] std::string bytes() const;

  [[nodiscard]] std::string_view text(std::size_t index) const;
  /// Its index.
  std::size_t add_text(std::string_view text);
  /// Null: there is none.
  [[nodiscard]] Attribute* find(Attributes& among, std::string_view name) const;
  [[nodiscard]] Member* find(std::vector<Member>& among, std::string_view name,
                             std::string_view descriptor) const;
  /// Where line numbers are in the bytes of an attribute Code [jvms, 4.7.3, 4.7.12].
  [[nodiscard]] std::vector<std::size_t> lines_in(std::string_view code) const;

  std::string head;  // magic and version
  std::vector<Constant> pool;
  std::size_t flags = 0;
  std::string lineage;  // this class, the class above, interfaces
  std::vector<Member> fields, methods;
  Attributes attributes;
};

}  // namespace heapsum::jml
