// SPDX-License-Identifier: Apache-2.0
#include "outline.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace heapsum::jml {

namespace {

constexpr auto kJavaModifiers = std::to_array<std::string_view>(
    {"public", "protected", "private", "static", "final", "abstract", "native", "synchronized",
     "transient", "volatile", "strictfp", "default", "sealed"});
constexpr std::size_t kDeepestType = 100;  // types in each other

class OutlineReader {
 public:
  explicit OutlineReader(std::string_view text)
      : text_(text), all_(read_java(text)), is_read_(all_.size()) {}

  Outline read() {
    while (at_ < all_.size()) top_level();
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (!is_annotation(i)) continue;
      outline_.has_jml = true;
      if (!is_read_[i]) outline_.unread.push_back(all_[i].where);
    }
    outline_.tokens = std::move(all_);
    return std::move(outline_);
  }

 private:
  [[nodiscard]] bool is_end() const { return at_ >= all_.size(); }
  [[nodiscard]] bool sees(std::string_view what) const { return sees_at(at_, what); }
  [[nodiscard]] bool sees_at(std::size_t i, std::string_view what) const {
    return i < all_.size() && all_[i].is(what);
  }
  [[nodiscard]] bool is_annotation(std::size_t i) const {
    return all_[i].kind == Token::Kind::annotation;
  }
  void skip() { at_ = all_[at_].opens() ? closing(all_, at_) + 1 : at_ + 1; }

  /// Reads the JML comments among these tokens.
  Specification jml_in(Stretch in) {
    std::vector<Span> comments;
    for (std::size_t i = in.begin; i < std::min(in.end, all_.size()); ++i)
      if (is_annotation(i) && !is_read_[i]) {
        comments.push_back(all_[i].where);
        is_read_[i] = true;
      }
    return read_specification(text_, comments, Where::before_member);
  }

  void top_level() {
    Prefix prefix = read_prefix();
    no_region(prefix);
    if (is_type()) return read_type(std::move(prefix), nullptr);
    outline_.stray.add(std::move(prefix.jml));
    const std::size_t begin = at_ + 1;
    if (sees("package") || sees("import")) {
      while (!is_end() && !sees(";")) ++at_;
      (all_[begin - 1].is("package") ? outline_.package : outline_.imports.emplace_back()) =
          written(all_, begin, at_);
      if (!is_end()) outline_.behind_imports = all_[at_].where.end;
    }
    ++at_;
  }

  void no_region(const Prefix& prefix) {
    if (prefix.jml.region) outline_.astray.push_back(prefix.jml.region->where);
  }

  /// "@p.Name(…)"
  void java_annotation(Prefix& prefix) {
    ++at_;
    std::string_view last;
    while (!is_end() && (all_[at_].is_word() || all_[at_].is("."))) {
      if (all_[at_].is_word() && !last.empty() && !all_[at_ - 1].is(".")) break;
      last = all_[at_++].text;
    }
    prefix.annotations.push_back(last);
    if (last == "Nullable" || last == "NonNull") outline_.says_null = true;
    if (sees("(")) skip();
  }

  Prefix read_prefix(Prefix prefix = {}) {
    const std::size_t begin = at_;
    while (!is_end()) {
      if (is_annotation(at_)) {
        ++at_;
      } else if (sees("@") && !sees_at(at_ + 1, "interface")) {
        java_annotation(prefix);
      } else if (sees("non") && sees_at(at_ + 1, "-")) {
        at_ += 3;
      } else if (is_one_of(all_[at_].text, kJavaModifiers) && !sees_at(at_ + 1, "(")) {
        prefix.modifiers.push_back(all_[at_++]);
      } else {
        break;
      }
    }
    Specification jml = jml_in({begin, at_});
    jml.add(std::move(prefix.jml));
    prefix.jml = std::move(jml);
    return prefix;
  }

  [[nodiscard]] bool is_type() const {
    if (sees("class") || sees("interface") || sees("enum")) return true;
    if (sees("@") && sees_at(at_ + 1, "interface")) return true;
    return sees("record") && at_ + 2 < all_.size() && all_[at_ + 1].is_word() &&
           (all_[at_ + 2].is("(") || all_[at_ + 2].is("<"));
  }

  static TypeOutline::Kind kind_of(const Token& t) {
    if (t.is("interface")) return TypeOutline::Kind::interface;
    if (t.is("enum")) return TypeOutline::Kind::enumeration;
    if (t.is("record")) return TypeOutline::Kind::record;
    return t.is("@") ? TypeOutline::Kind::annotation : TypeOutline::Kind::plain;
  }

  void read_type(Prefix prefix, const TypeOutline* outer) {
    TypeOutline type;
    type.kind = kind_of(all_[at_]);
    at_ += type.kind == TypeOutline::Kind::annotation ? 2 : 1;
    if (is_end()) return;
    type.simple = std::string(all_[at_].text);
    type.where = all_[at_++].where;
    type.name = outer == nullptr ? type.simple : outer->name + "$" + type.simple;
    type.is_abstract = prefix.has("abstract");
    type.is_private = prefix.has("private") || (outer != nullptr && outer->is_private);
    type.is_pure = prefix.is_pure();
    type.is_static = outer == nullptr || outer->kind == TypeOutline::Kind::interface ||
                     prefix.has("static") || type.kind != TypeOutline::Kind::plain;
    if (outer != nullptr) type.defaults = outer->defaults;
    type.defaults.set_by(prefix.jml);
    take_members(prefix.jml, type);
    type.clauses.add(std::move(prefix.jml));
    type.type_parameters = angles();
    if (sees("(")) type.fields = parameters();
    const std::vector<Variable> components = type.fields;
    supertypes(type);
    if (is_end() || depth_ >= kDeepestType) return;
    ++depth_;
    read_members(type, components);
    --depth_;
    add_implicit_constructor(type, components);
    outline_.types.push_back(std::move(type));
  }

  std::string angles() {
    if (!sees("<")) return {};
    const std::size_t begin = std::exchange(at_, behind_angles(all_, at_));
    return written(all_, begin, at_);
  }

  /// Up to the brace that opens the members.
  void supertypes(TypeOutline& type) {
    bool is_supertype = false;
    const auto is_keyword = [&] {
      return sees("extends") || sees("implements") || sees("permits");
    };
    while (!is_end() && !sees("{")) {
      if (is_keyword()) is_supertype = !sees("permits");
      const std::size_t begin = ++at_;
      while (!is_end() && !sees("{") && !sees(",") && !is_keyword())
        at_ = sees("<") ? behind_angles(all_, at_) : at_ + 1;
      if (is_supertype) type.above.push_back(written(all_, begin, at_));
    }
  }

  static void add_implicit_constructor(TypeOutline& type, const std::vector<Variable>& components) {
    const bool is_record = type.kind == TypeOutline::Kind::record;
    const auto replaces_it = [&](const MethodOutline& m) {
      return m.is_constructor() &&
             (!is_record ||
              std::ranges::equal(m.parameters, components, {}, &Variable::name, &Variable::name));
    };
    if (type.kind == TypeOutline::Kind::interface || type.kind == TypeOutline::Kind::annotation ||
        std::ranges::any_of(type.methods, replaces_it))
      return;
    MethodOutline& m = type.methods.emplace_back();
    m.name = type.simple;
    m.where = type.where;
    m.is_implicit = true;
    m.defaults = type.defaults;
    if (is_record) m.parameters = components;
  }

  void read_members(TypeOutline& type, const std::vector<Variable>& components) {
    const std::size_t close = closing(all_, at_++);
    if (type.kind == TypeOutline::Kind::enumeration) {
      while (at_ < close && !sees(";")) skip();
      type.has_semicolon = at_ < close;
    }
    while (at_ < close) member(type, components, close);
    at_ = close + 1;
    type.close =
        close < all_.size() ? all_[close].where.begin : static_cast<std::uint32_t>(text_.size());
  }

  void member(TypeOutline& type, const std::vector<Variable>& components, std::size_t close) {
    Prefix prefix = read_prefix();
    take_members(prefix.jml, type);
    if (at_ >= close || sees(";") || sees("{")) {
      no_region(prefix);
      type.clauses.add(std::move(prefix.jml));
      if (at_ < close) skip();
      return;
    }
    if (is_type()) return no_region(prefix), read_type(std::move(prefix), &type);
    MethodOutline m;
    m.type_parameters = angles();
    if (!m.type_parameters.empty()) prefix = read_prefix(std::move(prefix));
    const std::size_t begin = at_;
    while (at_ < close && !sees("(") && !sees("{") && !sees("=") && !sees(";") && !sees(","))
      at_ = sees("<") ? behind_angles(all_, at_) : at_ + 1;
    if (at_ >= close || at_ == begin) {
      ++at_;
      return;
    }
    add_inner_modifiers(prefix, {begin, at_});
    if (!sees("(") && !sees("{")) return fields(type, std::move(prefix), {begin, close});
    m.name = std::string(all_[at_ - 1].text);
    m.where = all_[at_ - 1].where;
    m.result = written(all_, begin, at_ - 1);
    m.parameters = sees("(") ? parameters() : components;
    method(type, std::move(prefix), std::move(m));
  }

  /// "String /*@ nullable @*/ [] a" is about the array. A modifier of a type argument is not about the variable.
  void add_inner_modifiers(Prefix& prefix, Stretch type) {
    for (std::size_t i = type.begin; i < type.end; ++i) {
      if (all_[i].is("<")) i = behind_angles(all_, i) - 1;
      if (!is_annotation(i)) continue;
      Specification inner = jml_in({i, i + 1});
      if (inner.has("non_null")) std::erase(prefix.jml.modifiers, "nullable");
      prefix.jml.add(std::move(inner));
      if (sees_at(i + 1, "[")) return;
    }
  }

  void method(TypeOutline& type, Prefix prefix, MethodOutline m) {
    const std::size_t header = at_;
    for (bool is_thrown = false; !is_end() && !sees("{") && !sees(";"); ++at_) {
      if (is_thrown && all_[at_].is_word() && !sees(","))
        (sees_at(at_ - 1, ".") && !m.throws.empty() ? m.throws.back() += "."
                                                    : m.throws.emplace_back()) += all_[at_].text;
      is_thrown = is_thrown || sees("throws");
    }
    prefix.jml.add(jml_in({header, at_}));
    take_members(prefix.jml, type);
    no_region(prefix);
    m.nullness = prefix.nullness();
    m.is_static = prefix.has("static");
    m.is_private = prefix.has("private");
    m.is_pure = prefix.is_pure() || type.is_pure;
    m.is_helper = prefix.jml.has("helper");
    m.defaults = type.defaults;
    m.defaults.set_by(prefix.jml);
    m.has_body = sees("{");
    m.is_abstract =
        prefix.has("abstract") || (type.kind == TypeOutline::Kind::interface && !m.has_body &&
                                   !m.is_static && !prefix.has("default"));
    m.contract = std::move(prefix.jml);
    if (!is_end()) m.body = m.has_body ? all_[at_].where.end : all_[at_].where.begin;
    const std::size_t end = m.has_body ? closing(all_, at_) : at_;
    m.end = m.has_body && end < all_.size() ? all_[end].where.end : m.body;
    if (m.has_body) m.code = {at_ + 1, end};
    for (; at_ < end; ++at_) is_read_[at_] = true;
    ++at_;
    type.methods.push_back(std::move(m));
  }

  std::vector<Variable> parameters() {
    std::vector<Variable> list;
    const std::size_t close = closing(all_, at_++);
    while (at_ < close) {
      Prefix prefix = read_prefix();
      const std::size_t from = at_, name = declared_name(all_, {from, close});
      for (at_ = name; at_ < close && !sees(",");) ++at_;
      add_inner_modifiers(prefix, {from, at_});
      if (name > from && !all_[name].is("this"))
        list.push_back({written(all_, from, name) + written(all_, name + 1, at_),
                        std::string(all_[name].text), all_[name].where, prefix.nullness(), false,
                        prefix.jml.region});
      outline_.stray.add(std::move(prefix.jml));
      ++at_;
    }
    at_ = close + 1;
    return list;
  }

  /// "T a, b[] = {…}, c;"
  void fields(TypeOutline& type, Prefix prefix, Stretch in) {
    while (at_ < in.end && !sees(";")) skip();
    const bool in_interface = type.kind == TypeOutline::Kind::interface;
    const auto hidden = std::ranges::find(prefix.modifiers, "private", &Token::text);
    const bool is_shown = prefix.jml.has("spec_public") || prefix.jml.has("spec_protected");
    for (Variable& f : declarators(all_, {in.begin, std::min(at_, in.end)})) {
      f.nullness = prefix.nullness();
      f.is_static = prefix.has("static") || in_interface;
      f.is_final = prefix.has("final") || in_interface;
      f.region = prefix.jml.region;
      f.initial.clear();
      if (is_shown && hidden != prefix.modifiers.end()) f.hidden_by = hidden->where;
      type.fields.push_back(std::move(f));
    }
    type.clauses.add(std::move(prefix.jml));
    ++at_;
  }

  std::string_view text_;
  Tokens all_;
  std::vector<bool> is_read_;  // by token
  std::size_t at_ = 0;
  std::size_t depth_ = 0;
  Outline outline_{};
};

}  // namespace

Outline outline_of(std::string_view text) { return OutlineReader(text).read(); }

}  // namespace heapsum::jml
