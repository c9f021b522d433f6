// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jml/class_files.hpp>

#include <algorithm>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "made/companion.hpp"
#include "raw_class.hpp"

namespace heapsum::jml {

namespace {

using RawMember = RawClass::Member;

std::string changed(std::string_view class_file, const std::function<void(RawClass&)>& change) {
  auto c = RawClass::read(class_file);
  if (!c) return std::string(class_file);
  change(*c);
  return c->bytes();
}

void rename_companions(RawClass& c) {
  for (RawClass::Constant& constant : c.pool)
    if (constant.tag == RawClass::kUtf8) constant.bytes = grafted_name(std::move(constant.bytes));
}

/// The companion's first constants are padding. Those of the class take their places, so that no index changes in any code.
class Graft {
 public:
  Graft(RawClass of, RawClass companion) : of_(std::move(of)), companion_(std::move(companion)) {}

  Result<std::string, Misfit> run() {
    constexpr std::size_t kJava8 = 52;
    if (number_at(of_.head, 6) < kJava8)
      return Failure{Misfit{0, "is compiled for a Java before 8"}};
    if (!is_padded()) return Failure{Misfit{0, "leaves no room for the constants of its clauses"}};
    rename_companions(companion_);
    join_constants();
    for (const RawMember& f : companion_.fields)
      if (own(of_.fields, f, of_.text(f.name)) == nullptr) of_.fields.push_back(f);
    for (RawMember& m : companion_.methods)
      if (const std::string wrong = add(m); !wrong.empty())
        return Failure{Misfit{line_of(m), wrong}};
    const auto* source = companion_.find(companion_.attributes, "SourceFile");
    if (source != nullptr && of_.find(of_.attributes, "SourceFile") == nullptr)
      of_.attributes.push_back(*source);
    return of_.bytes();
  }

 private:
  [[nodiscard]] bool is_padded() const {
    for (std::size_t i = 1; i < of_.pool.size(); ++i)
      if (i >= companion_.pool.size() || companion_.pool[i].tag != RawClass::kInteger) return false;
    return true;
  }

  void join_constants() {
    constexpr std::string_view kBootstraps = "BootstrapMethods";
    RawClass::Attribute* first = of_.find(of_.attributes, kBootstraps);
    const std::size_t before = first == nullptr ? 0 : number_at(first->bytes, 0);
    for (std::size_t i = of_.pool.size(); i < companion_.pool.size(); ++i) {
      RawClass::Constant& c = of_.pool.emplace_back(companion_.pool[i]);
      if (c.tag == RawClass::kDynamic || c.tag == RawClass::kInvokeDynamic)
        c.bytes.replace(0, 2, two(before + number_at(c.bytes, 0)));
    }
    const RawClass::Attribute* more = companion_.find(companion_.attributes, kBootstraps);
    if (more == nullptr) return;
    if (first == nullptr) return of_.attributes.push_back(*more);
    first->bytes.replace(0, 2, two(before + number_at(more->bytes, 0))).append(more->bytes, 2);
  }

  RawMember* own(std::vector<RawMember>& among, const RawMember& like, std::string_view name) {
    return of_.find(among, name, of_.text(like.descriptor));
  }

  /// Empty, or what is wrong with the method.
  std::string add(RawMember m) {
    const std::string name(of_.text(m.name));
    if (name.starts_with('<') || name.starts_with(kForJavac) || (m.flags & RawClass::kBridge) != 0)
      return {};
    if (name.ends_with(kCode)) return declared(m, name.substr(0, name.size() - kCode.size()));
    RawMember* code = own(of_.methods, m, name);
    if (code == nullptr) {
      if (!name.ends_with(kContract) && !name.ends_with(kMock)) m.flags |= RawClass::kSynthetic;
    } else {
      const RawMember* as = own(companion_.methods, m, name + std::string(kCode));
      if (as == nullptr) return fmt::format("has a method {}, which must have no body here", name);
      if (of_.find(code->attributes, "Code") == nullptr) return {};
      m.flags = code->flags;
      code->name = as->name;
      code->flags &= ~(RawClass::kPublic | RawClass::kProtected);
      code->flags |= RawClass::kPrivate | RawClass::kSynthetic;
    }
    of_.methods.push_back(std::move(m));
    return {};
  }

  std::string declared(const RawMember& m, const std::string& name) {
    constexpr std::size_t kStatic = 0x8;
    if (name == "new")
      return own(of_.methods, m, "<init>") != nullptr ? "" : "has no constructor with these types";
    const RawMember* found = own(of_.methods, m, name);
    if (found == nullptr) return fmt::format("declares no method {} with these types", name);
    if (((found->flags ^ m.flags) & kStatic) == 0) return {};
    return fmt::format("declares {} {}static", name, (m.flags & kStatic) != 0 ? "not " : "");
  }

  std::uint32_t line_of(RawMember& m) const {
    const RawClass::Attribute* code = of_.find(m.attributes, "Code");
    if (code == nullptr) return 0;
    const std::vector<std::size_t> lines = of_.lines_in(code->bytes);
    return lines.empty() ? 0 : static_cast<std::uint32_t>(number_at(code->bytes, lines[0]));
  }

  RawClass of_, companion_;
};

}  // namespace

std::string renumbered(std::string_view class_file,
                       const std::function<std::uint32_t(std::uint32_t)>& line) {
  return changed(class_file, [&](RawClass& c) {
    for (RawMember& m : c.methods)
      if (RawClass::Attribute* code = c.find(m.attributes, "Code"))
        for (const std::size_t at : c.lines_in(code->bytes))
          code->bytes.replace(at, 2,
                              two(line(static_cast<std::uint32_t>(number_at(code->bytes, at)))));
  });
}

std::string with_constant(std::string_view class_file, std::string_view text) {
  return changed(class_file, [&](RawClass& c) { c.add_text(text); });
}

std::string opened(std::string_view class_file) {
  return changed(class_file, [](RawClass& c) {
    constexpr std::size_t kOpen = ~(RawClass::kPrivate | RawClass::kFinal);
    c.flags &= kOpen;
    for (RawMember& f : c.fields) f.flags &= ~RawClass::kPrivate;
    for (RawMember& m : c.methods) m.flags &= kOpen;
    if (RawClass::Attribute* nested = c.find(c.attributes, "InnerClasses"))
      for (std::size_t at = 8; at < nested->bytes.size(); at += 8)
        nested->bytes.replace(at, 2, two(number_at(nested->bytes, at) & kOpen));
    std::erase_if(c.attributes, [&](const RawClass::Attribute& a) {
      return c.text(a.name) == "PermittedSubclasses";
    });
    const bool is_inner = std::ranges::any_of(
        c.fields, [&](const RawMember& f) { return c.text(f.name).starts_with("this$"); });
    if ((c.flags & RawClass::kInterface) == 0 && !is_inner &&
        c.find(c.methods, "<init>", "()V") == nullptr)
      c.methods.push_back({0, c.add_text("<init>"), c.add_text("()V"), {}});
  });
}

Result<std::string, Misfit> grafted(std::string_view class_file, std::string_view companion) {
  auto of = RawClass::read(class_file), more = RawClass::read(companion);
  if (!of || !more) return Failure{Misfit{0, "cannot be read"}};
  return Graft(*std::move(of), *std::move(more)).run();
}

std::string grafted_name(std::string name) {
  for (std::size_t at = name.find(kCompanion); at != std::string::npos;
       at = name.find(kCompanion, at)) {
    const std::size_t behind = at + kCompanion.size();
    const bool is_anonymous = behind + 1 < name.size() && name[behind] == '$' &&
                              std::isdigit(static_cast<unsigned char>(name[behind + 1])) != 0;
    if (is_anonymous)
      at = behind;  // the class may have a C$1 of its own
    else
      name.erase(at, kCompanion.size());
  }
  return name;
}

std::string with_grafted_names(std::string_view class_file) {
  return changed(class_file, rename_companions);
}

}  // namespace heapsum::jml
