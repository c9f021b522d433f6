// SPDX-License-Identifier: Apache-2.0
#include "raw_class.hpp"

#include <algorithm>

namespace heapsum::jml {

namespace {

/// Of a constant that is no text [jvms, table 4.4-B].
std::size_t size_of_constant(char tag) {
  constexpr char kLong = 5, kDouble = 6, kClass = 7, kString = 8, kMethodHandle = 15,
                 kMethodType = 16, kModule = 19, kPackage = 20;
  switch (tag) {
    case kLong:
    case kDouble: return 8;
    case kMethodHandle: return 3;
    case kString:
    case kClass:
    case kMethodType:
    case kModule:
    case kPackage: return 2;
    default: return 4;
  }
}

class RawReader {
 public:
  explicit RawReader(std::string_view bytes) : left_(bytes) {}

  std::optional<RawClass> read() {
    RawClass c;
    c.head = take(8);
    c.pool = pool();
    c.flags = number();
    c.lineage = take(6 + 2 * number_at(left_, 4));
    c.fields = members();
    c.methods = members();
    c.attributes = attributes();
    if (is_short_) return {};
    return c;
  }

 private:
  std::string take(std::size_t size) {
    is_short_ = is_short_ || size > left_.size();
    std::string taken(left_.substr(0, size));
    left_.remove_prefix(taken.size());
    return taken;
  }
  std::size_t number(std::size_t size = 2) { return number_at(take(size), 0, size); }

  std::vector<RawClass::Constant> pool() {
    std::vector<RawClass::Constant> all(number());
    for (std::size_t i = 1; i < all.size(); ++i) {
      const auto tag = static_cast<char>(number(1));
      all[i] = {tag, take(tag == RawClass::kUtf8 ? number() : size_of_constant(tag))};
      if (size_of_constant(tag) == 8) ++i;
    }
    return all;
  }
  std::vector<RawClass::Member> members() {
    std::vector<RawClass::Member> all(number());
    for (RawClass::Member& m : all) m = {number(), number(), number(), attributes()};
    return all;
  }
  RawClass::Attributes attributes() {
    RawClass::Attributes all(number());
    for (RawClass::Attribute& a : all) a = {number(), take(number(4))};
    return all;
  }

  std::string_view left_;
  bool is_short_ = false;
};

std::string bytes_of(const RawClass::Attributes& all) {
  std::string out = two(all.size());
  for (const auto& [name, bytes] : all)
    out += two(name) + two(bytes.size() >> 16) + two(bytes.size()) + bytes;
  return out;
}

std::string bytes_of(const std::vector<RawClass::Member>& all) {
  std::string out = two(all.size());
  for (const RawClass::Member& m : all)
    out += two(m.flags) + two(m.name) + two(m.descriptor) + bytes_of(m.attributes);
  return out;
}

}  // namespace

std::size_t number_at(std::string_view bytes, std::size_t at, std::size_t size) {
  std::size_t number = 0;
  for (std::size_t i = at; i < at + size; ++i)
    number = number << 8 | (i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0U);
  return number;
}

std::string two(std::size_t number) {
  return {static_cast<char>(number >> 8 & 0xff), static_cast<char>(number & 0xff)};
}

std::optional<RawClass> RawClass::read(std::string_view bytes) { return RawReader(bytes).read(); }

std::string RawClass::bytes() const {
  std::string out = head + two(pool.size());
  for (const Constant& c : pool)
    if (c.tag != 0) out += c.tag + (c.tag == kUtf8 ? two(c.bytes.size()) : "") + c.bytes;
  return out + two(flags) + lineage + bytes_of(fields) + bytes_of(methods) + bytes_of(attributes);
}

std::string_view RawClass::text(std::size_t index) const {
  return index < pool.size() ? pool[index].bytes : std::string_view();
}

std::size_t RawClass::add_text(std::string_view text) {
  pool.push_back({kUtf8, std::string(text)});
  return pool.size() - 1;
}

RawClass::Attribute* RawClass::find(Attributes& among, std::string_view name) const {
  const auto at = std::ranges::find(among, name, [&](const Attribute& a) { return text(a.name); });
  return at == among.end() ? nullptr : &*at;
}

RawClass::Member* RawClass::find(std::vector<Member>& among, std::string_view name,
                                 std::string_view descriptor) const {
  const auto at = std::ranges::find_if(among, [&](const Member& m) {
    return text(m.name) == name && text(m.descriptor) == descriptor;
  });
  return at == among.end() ? nullptr : &*at;
}

std::vector<std::size_t> RawClass::lines_in(std::string_view code) const {
  const std::size_t handlers = 8 + number_at(code, 4, 4);
  std::vector<std::size_t> all;
  for (std::size_t at = handlers + 4 + 8 * number_at(code, handlers); at < code.size();) {
    const std::size_t end = std::min(at + 6 + number_at(code, at + 2, 4), code.size());
    if (text(number_at(code, at)) == "LineNumberTable")
      for (std::size_t entry = at + 8; entry + 4 <= end; entry += 4) all.push_back(entry + 2);
    at = end;
  }
  return all;
}

}  // namespace heapsum::jml
