// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/constant_table.hpp>

#include <bit>
#include <vector>

#include <heapsum/base/match.hpp>

namespace heapsum::classfile {

namespace {

// Tags of constants [jvms, table 4.4-B].
constexpr unsigned kUtf8Tag = 1, kIntegerTag = 3, kFloatTag = 4, kLongTag = 5, kDoubleTag = 6,
                   kClassTag = 7;
constexpr unsigned kStringTag = 8, kFieldTag = 9, kMethodTag = 10, kInterfaceMethodTag = 11,
                   kNameAndTypeTag = 12;
constexpr unsigned kHandleTag = 15, kMethodTypeTag = 16, kDynamicTag = 17, kCallSiteTag = 18,
                   kModuleTag = 19;

unsigned u1_at(std::string_view bytes, std::size_t at) {
  return static_cast<unsigned char>(bytes[at]);
}
std::size_t u2_at(std::string_view bytes, std::size_t at) {
  return u1_at(bytes, at) << 8U | u1_at(bytes, at + 1);
}

/// Null takes two bytes, and a supplementary character those of its two surrogates [jvms, 4.4.7].
std::string modified_utf8(std::string_view text) {
  std::string all;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (u1_at(text, i) < 0xf0) {
      all += text[i] == '\0' ? big_endian(0xc080, 2) : std::string(1, text[i]);
      continue;
    }
    unsigned code = u1_at(text, i) & 0x07U;
    for (int more = 0; more < 3; ++more) code = code << 6U | (u1_at(text, ++i) & 0x3fU);
    code -= 0x10000;
    for (const unsigned unit : {0xd800 + (code >> 10U), 0xdc00 + (code & 0x3ffU)})
      all += big_endian(
          0xe08080U | (unit >> 12U) << 16U | (unit >> 6U & 0x3fU) << 8U | (unit & 0x3fU), 3);
  }
  return all;
}

std::string utf8_constant(std::string_view encoded) {
  return big_endian(kUtf8Tag, 1) + u2(encoded.size()) + std::string(encoded);
}

std::size_t size_of_constant(std::string_view bytes) {
  const unsigned tag = u1_at(bytes, 0);
  if (tag == kUtf8Tag) return 3 + u2_at(bytes, 1);
  if (tag == kLongTag || tag == kDoubleTag) return 9;
  if (tag == kHandleTag) return 4;
  return tag == kClassTag || tag == kStringTag || tag == kMethodTypeTag || tag >= kModuleTag ? 3
                                                                                             : 5;
}

/// A class file that read_class accepts, split at its constants.
struct RawClass {
  static constexpr std::size_t kCountAt = 8;
  std::string head, rest{};
  std::vector<std::string> constants;

  explicit RawClass(std::string_view file)
      : head(file.substr(0, kCountAt)), constants(u2_at(file, kCountAt)) {
    std::size_t at = kCountAt + 2;
    for (std::size_t i = 1; i < constants.size(); ++i) {
      constants[i] = file.substr(at, size_of_constant(file.substr(at)));
      at += constants[i].size();
      if (const unsigned tag = u1_at(constants[i], 0); tag == kLongTag || tag == kDoubleTag) ++i;
    }
    rest = file.substr(at);
  }

  [[nodiscard]] std::string text(std::size_t utf8) const { return constants[utf8].substr(3); }
  /// Returns the bytes of the index.
  std::string add(std::string constant) {
    constants.push_back(std::move(constant));
    return u2(constants.size() - 1);
  }
  [[nodiscard]] std::string bytes() const {
    std::string all = head + u2(constants.size());
    for (const std::string& constant : constants) all += constant;
    return all + rest;
  }
};

/// Renames the classes in a descriptor or signature.
std::string with_names(std::string_view text, const std::map<std::string, std::string>& names) {
  std::string all;
  for (std::size_t i = 0; i < text.size(); ++i) {
    all += text[i];
    const std::size_t end = text[i] == 'L' ? text.find_first_of(";<", i) : std::string_view::npos;
    if (end == std::string_view::npos) continue;
    const std::string name(text.substr(i + 1, end - i - 1));
    if (name.find_first_of(":()") != std::string::npos) continue;  // a type variable
    const auto other = names.find(name);
    all += other == names.end() ? name : other->second;
    i = end - 1;
  }
  return all;
}

}  // namespace

std::string big_endian(std::uint64_t number, unsigned bytes) {
  std::string all;
  while (bytes-- > 0) all += static_cast<char>(number >> (8 * bytes) & 0xffU);
  return all;
}

std::size_t ConstantTable::intern(unsigned tag, const std::string& content) {
  const auto [at, is_new] = known_.try_emplace(big_endian(tag, 1) + content, count_);
  if (is_new) {
    bytes_ += at->first;
    count_ += tag == kLongTag || tag == kDoubleTag ? 2 : 1;
  }
  return at->second;
}

std::size_t ConstantTable::utf8(std::string_view text) {
  const std::string encoded = modified_utf8(text);
  return intern(kUtf8Tag, u2(encoded.size()) + encoded);
}
std::size_t ConstantTable::class_named(std::string_view name) {
  return intern(kClassTag, u2(utf8(name)));
}
std::size_t ConstantTable::string(std::string_view text) {
  return intern(kStringTag, u2(utf8(text)));
}

std::size_t ConstantTable::name_and_type(std::string_view name, std::string_view descriptor) {
  const std::string first = u2(utf8(name));
  return intern(kNameAndTypeTag, first + u2(utf8(descriptor)));
}

std::size_t ConstantTable::member(unsigned tag, const MemberName& member) {
  const std::string owner = u2(class_named(member.owner));
  return intern(tag, owner + u2(name_and_type(member.name, member.descriptor)));
}
std::size_t ConstantTable::field(const MemberName& field) { return member(kFieldTag, field); }
std::size_t ConstantTable::method(const MemberName& method) { return member(kMethodTag, method); }

std::size_t ConstantTable::interface_method(const MemberName& method) {
  const std::size_t index = member(kInterfaceMethodTag, method);
  slots_[index] = parse_method_descriptor(method.descriptor)->parameter_slots() + 1;
  return index;
}

std::size_t ConstantTable::computed(unsigned tag, const ConstantSource& from, std::size_t bootstrap,
                                    std::size_t type) {
  const BootstrapMethod& method = from.file.bootstrap_methods[bootstrap];
  std::string entry = u2(copy(from, method.method)) + u2(method.arguments.size());
  for (const PoolIndex argument : method.arguments) entry += u2(copy(from, argument));
  const auto [at, is_new] = bootstraps_.try_emplace(entry, bootstraps_.size());
  if (is_new) bootstrap_bytes_ += entry;
  return intern(tag, u2(at->second) + u2(type));
}

std::size_t ConstantTable::copy(const ConstantSource& from, PoolIndex constant) {
  const auto named = [&](const auto& ref) {
    MemberName name{std::string(ref.owner.name), std::string(ref.name),
                    std::string(ref.descriptor)};
    name.name = from.name_of(name);
    return name;
  };
  const auto dynamic = [&](unsigned tag, const auto& c) {
    // A constant may be its own argument. No JVM resolves it, and the file is refused as too large.
    if (++depth_ > kMostNested) return count_ = std::size_t{1} << 16U;
    const std::size_t index =
        computed(tag, from, c.bootstrap_method, name_and_type(c.name, c.descriptor));
    --depth_;
    return index;
  };
  return std::visit(
      match{[&](const IntegerConstant& c) {
              return intern(kIntegerTag, big_endian(static_cast<std::uint32_t>(c.value), 4));
            },
            [&](const FloatConstant& c) {
              return intern(kFloatTag, big_endian(std::bit_cast<std::uint32_t>(c.value), 4));
            },
            [&](const LongConstant& c) {
              return intern(kLongTag, big_endian(static_cast<std::uint64_t>(c.value), 8));
            },
            [&](const DoubleConstant& c) {
              return intern(kDoubleTag, big_endian(std::bit_cast<std::uint64_t>(c.value), 8));
            },
            [&](const ClassConstant& c) { return class_named(c.name); },
            [&](const StringConstant& c) { return string(c.text); },
            [&](const FieldRef& c) { return field(named(c)); },
            [&](const MethodRef& c) {
              return c.in_interface ? interface_method(named(c)) : method(named(c));
            },
            [&](const MethodHandle& c) {
              return intern(kHandleTag, big_endian(static_cast<unsigned>(c.kind), 1) +
                                            u2(copy(from, c.reference)));
            },
            [&](const MethodTypeConstant& c) {
              return intern(kMethodTypeTag, u2(utf8(c.descriptor)));
            },
            [&](const Dynamic& c) { return dynamic(kDynamicTag, c); },
            [&](const InvokeDynamic& c) { return dynamic(kCallSiteTag, c); },
            [](const auto&) {  // read_class admits no other operand
              HS_CHECK(false);
              return std::size_t{0};
            }},
      from.file.pool[constant]);
}

std::string ConstantTable::attribute(std::string_view name, const std::string& content) {
  return u2(utf8(name)) + big_endian(content.size(), 4) + content;
}

std::string ConstantTable::bootstrap_methods() {
  if (bootstraps_.empty()) return {};
  return attribute("BootstrapMethods", u2(bootstraps_.size()) + bootstrap_bytes_);
}

/// A text may also be a string or the name of a member, so each renamed class gets a new one.
std::string with_class_names(std::string_view class_file,
                             const std::map<std::string, std::string>& names) {
  RawClass raw(class_file);
  std::vector<std::string>& constants = raw.constants;
  const std::vector<std::string> original = constants;
  for (std::size_t i = 1; i < original.size(); ++i) {
    const unsigned tag = original[i].empty() ? 0 : u1_at(original[i], 0);
    if (tag == kUtf8Tag) constants[i] = utf8_constant(with_names(original[i].substr(3), names));
    if (tag != kClassTag && tag != kStringTag) continue;
    std::string text = original[u2_at(original[i], 1)].substr(3);
    if (tag == kClassTag && names.contains(text))
      text = modified_utf8(names.at(text));
    else if (tag == kClassTag || with_names(text, names) == text)
      continue;
    constants[i] = big_endian(tag, 1) + u2(constants.size());
    constants.push_back(utf8_constant(text));
  }
  return raw.bytes();
}

std::string with_member_names(std::string_view class_file,
                              const std::map<MemberName, std::string>& names) {
  RawClass raw(class_file);
  // Takes and returns the indices of a name and a descriptor.
  const auto renamed = [&](std::size_t owner, const std::string& member) {
    const auto other = names.find({raw.text(u2_at(raw.constants[owner], 1)),
                                   raw.text(u2_at(member, 0)), raw.text(u2_at(member, 2))});
    return other == names.end()
               ? member
               : raw.add(utf8_constant(modified_utf8(other->second))) + member.substr(2);
  };
  for (std::size_t i = 1; i < raw.constants.size(); ++i) {
    const std::string ref = raw.constants[i];
    if (ref.empty() || u1_at(ref, 0) < kFieldTag || u1_at(ref, 0) > kInterfaceMethodTag) continue;
    const std::string was = raw.constants[u2_at(ref, 3)].substr(1),
                      now = renamed(u2_at(ref, 1), was);
    if (now != was)
      raw.constants[i] = ref.substr(0, 3) + raw.add(big_endian(kNameAndTypeTag, 1) + now);
  }
  std::size_t at = 8 + 2 * u2_at(raw.rest, 6);  // after the interfaces
  const auto next = [&] { return u2_at(raw.rest, (at += 2) - 2); };
  const auto skip_attribute = [&] {
    at += 6 + (u2_at(raw.rest, at + 2) << 16U | u2_at(raw.rest, at + 4));
  };
  const auto rename_table = [&](std::size_t size_of_flags) {
    for (std::size_t members = next(); members > 0; --members) {
      at += size_of_flags;
      raw.rest.replace(at, 4, renamed(u2_at(raw.rest, 2), raw.rest.substr(at, 4)));
      at += 4;
      for (std::size_t attributes = next(); attributes > 0; --attributes) skip_attribute();
    }
  };
  rename_table(2);  // fields
  rename_table(2);  // methods
  for (std::size_t attributes = next(); attributes > 0; --attributes, skip_attribute())
    if (raw.text(u2_at(raw.rest, at)) == "Record") {
      at += 6;
      rename_table(0);
      break;
    }
  return raw.bytes();
}

}  // namespace heapsum::classfile
