// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jvm/printed.hpp>

#include <algorithm>
#include <cstdint>

#include <heapsum/java/reader.hpp>
#include <heapsum/lower/origin.hpp>

namespace heapsum::jvm {

namespace {

using semantics::Location;

class Reader {
 public:
  Reader(const java::JavaView& view, const semantics::Config& c)
      : program_(view.program()), view_(view), c_(c) {}

  Printed run() {
    Printed all;
    Location at = oldest();
    while (!at.is_null()) {
      const Location text = reference(at, lower::kPrintedText);
      append(flag(at, lower::kPrintedIsError) ? all.err : all.out, text);
      at = reference(at, lower::kListNext);
    }
    return all;
  }

 private:
  Location oldest() {
    const semantics::Object& statics = c_.heap[Location::input(program_.has_this() ? 1 : 0)];
    for (std::size_t f = 0; f < statics.fields.size(); ++f)
      if (lower::origin_of(program_, view_.names(), statics.of, syntax::FieldSlot(f)).role ==
          lower::FieldOrigin::Role::output)
        return std::get<semantics::Reference>(statics.fields[f]).location();
    return Location::null();
  }

  const semantics::Value& field(Location of, std::string_view name) {
    const semantics::Object& object = c_.heap[of];
    const auto& fields = program_[object.of].fields;
    const auto at = std::ranges::find(fields, name, &syntax::Field::name);
    HS_CHECK(at != fields.end());
    return object.fields[static_cast<std::size_t>(at - fields.begin())];
  }
  Location reference(Location of, std::string_view name) {
    return std::get<semantics::Reference>(field(of, name)).location();
  }
  bool flag(Location of, std::string_view name) {
    return std::get<guard::Formula>(field(of, name)) == guard::yes();
  }

  void append(std::string& to, Location string) {
    const auto text = java::Reader(view_, c_).string(java::number_of(string));
    HS_CHECK(text.has_value());
    const std::size_t units = text->units.size();
    const auto unit = [&](std::size_t i) -> std::uint32_t { return text->units[i]; };
    for (std::size_t i = 0; i < units; ++i) {
      std::uint32_t code = unit(i);
      const bool is_high = code >= 0xd800 && code < 0xdc00;
      if (is_high && i + 1 < units && unit(i + 1) >= 0xdc00 && unit(i + 1) < 0xe000) {
        code = 0x10000 + ((code - 0xd800) << 10U) + (unit(++i) - 0xdc00);
      } else if (code >= 0xd800 && code < 0xe000) {
        code = '?';  // as java does
      }
      append_code(to, code);
    }
  }

  static void append_code(std::string& to, std::uint32_t code) {
    const auto add = [&](std::uint32_t byte) { to += static_cast<char>(byte); };
    const auto rest = [&](unsigned shift) { add(0x80U | ((code >> shift) & 0x3fU)); };
    if (code < 0x80) return add(code);
    if (code < 0x800) return add(0xc0U | (code >> 6U)), rest(0);
    if (code < 0x10000) return add(0xe0U | (code >> 12U)), rest(6), rest(0);
    add(0xf0U | (code >> 18U)), rest(12), rest(6), rest(0);
  }

  const syntax::Program& program_;
  const java::JavaView& view_;
  const semantics::Config& c_;
};

}  // namespace

Printed printed(const java::JavaView& view, const semantics::Config& ended) {
  return Reader(view, ended).run();
}

}  // namespace heapsum::jvm
