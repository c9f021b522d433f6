// SPDX-License-Identifier: Apache-2.0
#include "location.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace heapsum::jml {

namespace {

using Part = StoreLocation::Part;

class LocationReader {
 public:
  LocationReader(const Tokens& words, Stretch in, const Types& types, const TypeOutline& of,
                 const MethodOutline& m)
      : words_(words), in_(in), types_(types), of_(of), method_(m) {}

  ReadLocation read() {
    if (in_.is_empty()) return wrong("a location is missing");
    if (words_[in_.begin].is("\\all_objects")) return all_objects();
    take_end();
    if (!take_path()) return outside();
    if (location_.part == Part::field) {
      if (path_.size() == 1) return one_name();
      location_.field = path_.back();
      path_.pop_back();
    }
    return object();
  }

 private:
  static ReadLocation wrong(std::string what) { return {{}, std::move(what), {}}; }
  static ReadLocation outside() { return {{}, {}, "assignable of such a location"}; }

  /// "\all_objects(p.C)"
  ReadLocation all_objects() {
    if (in_.end < in_.begin + 4 || !words_[in_.begin + 1].is("(") || !words_[in_.end - 1].is(")"))
      return wrong("\\all_objects takes a class: \\all_objects(Node)");
    location_.part = Part::objects;
    for (std::size_t i = in_.begin + 2; i + 1 < in_.end; ++i) location_.type += words_[i].text;
    if (location_.type.find_first_of("[<") != std::string::npos) return outside();
    return found();
  }

  /// ".*", "[*]" or "[i]" at the end.
  void take_end() {
    if (in_.end - in_.begin >= 3 && words_[in_.end - 1].is("*") && words_[in_.end - 2].is(".")) {
      location_.part = Part::fields;
      in_.end -= 2;
    } else if (words_[in_.end - 1].is("]")) {
      std::size_t open = in_.begin;
      while (open < in_.end && (!words_[open].is("[") || closing(words_, open) != in_.end - 1))
        ++open;
      const Stretch inside{open + 1, in_.end - 1};
      const bool all = inside.end == inside.begin + 1 && words_[inside.begin].is("*");
      const std::vector<Stretch> ends = split_at_top(words_, inside, "..");
      location_.part = all || ends.size() > 1 ? Part::elements : Part::element;
      if (!all) location_.index = ends[0];
      if (ends.size() > 1) location_.last = ends[1];
      if (ends.size() > 1 && !ends[1].is_empty() && words_[ends[1].begin].is("*"))
        location_.last = Stretch{};
      in_.end = open;
      location_.array = in_;
    }
  }

  /// Names with dots between them. What is computed is none.
  bool take_path() {
    for (std::size_t i = in_.begin; i < in_.end; ++i) {
      const bool is_name = (i - in_.begin) % 2 == 0;
      if (is_name ? !words_[i].is_word() : !words_[i].is(".")) return false;
      if (is_name) path_.emplace_back(words_[i].text);
    }
    return !path_.empty();
  }

  [[nodiscard]] const Variable* field_of(const TypeOutline& type, const std::string& name) const {
    const Variable* f = types_.field(type, name).field;
    return f != nullptr && f->kind != Variable::Kind::model ? f : nullptr;
  }
  [[nodiscard]] const Variable* parameter(const std::string& name) const {
    const auto at = std::ranges::find(method_.parameters, name, &Variable::name);
    return at == method_.parameters.end() ? nullptr : &*at;
  }

  /// "size"
  ReadLocation one_name() {
    const std::string& name = path_[0];
    if (name == "this" || parameter(name) != nullptr)
      return wrong(fmt::format("'{}' is not a heap location; its fields are {}.*", name, name));
    const Variable* field = field_of(of_, name);
    if (field == nullptr && types_.field(of_, name).field != nullptr)
      return {
          {}, {}, fmt::format("assignable of the data group '{}', which a subtype extends", name)};
    if (field == nullptr) return unknown(name);
    location_.field = types_.java_name(*field);
    location_.type = of_.simple;
    if (!field->is_static) location_.object = "this";
    return found();
  }

  ReadLocation unknown(const std::string& name) const {
    return {{},
            {},
            fmt::format("assignable of '{}', which is not a Java field of a class with a source",
                        name)};
  }

  /// What the path leads to, and its type.
  ReadLocation object() {
    std::string type = of_.simple;
    std::size_t next = 1;
    if (path_[0] == "this") {
      location_.object = "this";
    } else if (const Variable* p = parameter(path_[0])) {
      type = p->type;
      location_.object = path_[0];
    } else if (types_.named(path_[0], of_) != nullptr && field_of(of_, path_[0]) == nullptr) {
      type = path_[0];
    } else {
      next = 0;
      location_.object = "this";
    }
    for (; next < path_.size(); ++next)
      if (!step(type, path_[next])) return unknown(path_[next]);
    location_.type = type;
    if (const std::size_t dots = type.rfind("..."); dots != std::string::npos)
      location_.type = type.substr(0, dots) + "[]";
    return fits() ? found() : unknown_end();
  }

  bool step(std::string& type, const std::string& name) {
    const TypeOutline* in = types_.named(type, of_);
    const Variable* f = in == nullptr ? nullptr : field_of(*in, name);
    if (f == nullptr || !f->is_reference()) return false;
    if (!f->is_static && location_.object.empty()) return false;
    const std::string on = f->is_static ? in->simple : location_.object;
    if (f->is_static) location_.steps.clear();
    if (!f->is_static && on != "this") location_.steps.push_back(on);
    location_.object = fmt::format("{}.{}", on, types_.java_name(*f));
    type = f->type;
    return true;
  }

  /// The end of the location is one that such an object has.
  [[nodiscard]] bool fits() {
    const bool is_array = location_.type.ends_with("[]");
    if (location_.part == Part::element || location_.part == Part::elements) return is_array;
    const TypeOutline* in = types_.named(location_.type, of_);
    if (in == nullptr || is_array) return false;
    if (location_.part == Part::fields) return !location_.object.empty();
    const Variable* f = field_of(*in, location_.field);
    if (f == nullptr) return false;
    location_.field = types_.java_name(*f);
    if (f->is_static)
      location_.object.clear(), location_.steps.clear(), location_.type = in->simple;
    return f->is_static || !location_.object.empty();
  }
  [[nodiscard]] ReadLocation unknown_end() const {
    return location_.field.empty() ? outside() : unknown(location_.field);
  }

  ReadLocation found() {
    if (location_.is_of_this() && method_.is_static) return wrong("a static method has no 'this'");
    return {std::move(location_), {}, {}};
  }

  const Tokens& words_;
  Stretch in_;
  const Types& types_;
  const TypeOutline& of_;
  const MethodOutline& method_;
  std::vector<std::string> path_{};
  StoreLocation location_{};
};

/// The type of the object that the names before the last dot lead to; null if it is not known.
const TypeOutline* owner_of(const Tokens& location, const Types& types, const TypeOutline& of,
                            const MethodOutline& m) {
  const TypeOutline* in = &of;
  for (std::size_t i = 0; i + 2 < location.size() && in != nullptr; i += 2) {
    if (!location[i + 1].is(".")) return nullptr;
    const auto p = std::ranges::find(m.parameters, location[i].text, &Variable::name);
    if (i == 0 && p != m.parameters.end())
      in = types.named(p->type, of);
    else if (!location[i].is("this"))
      in = types.named(types.field(*in, location[i].text).type, of);
  }
  return in;
}

/// A subtype may add members to the group, which a frame of the supertype cannot name.
bool has_members_elsewhere(const std::string& group, const Types& types, const TypeOutline& in) {
  for (const Outline& file : types.files())
    for (const TypeOutline& type : file.types)
      if (&type != &in && type.groups.contains(group) &&
          std::ranges::count(types.lineage(type), &in, &Ancestor::type) > 0)
        return true;
  return false;
}

}  // namespace

ReadLocation read_location(const Tokens& words, Stretch in, const Types& types,
                           const TypeOutline& of, const MethodOutline& m) {
  return LocationReader(words, in, types, of, m).read();
}

std::vector<Tokens> locations_in(const Tokens& words, const Types& types, const TypeOutline& of,
                                 const MethodOutline& m) {
  constexpr std::size_t kMostLocations = 200;  // a group may contain itself through `maps`
  std::vector<Tokens> waiting, all;
  for (const Stretch one : split_at_top(words, {0, words.size()}, ","))
    waiting.push_back(part_of(words, one));
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    const Tokens one = waiting[i];
    const TypeOutline* in =
        one.empty() || !one.back().is_word() ? nullptr : owner_of(one, types, of, m);
    const std::string name(in == nullptr ? "" : one.back().text);
    const Variable* f = in == nullptr ? nullptr : types.field(*in, name).field;
    const bool is_open =
        f == nullptr || waiting.size() > kMostLocations || has_members_elsewhere(name, types, *in);
    if (is_open || f->kind != Variable::Kind::model) all.push_back(one);
    if (is_open) continue;
    for (const Ancestor& a : types.lineage(*in)) {
      const auto members = a.type->groups.find(name);
      if (members == a.type->groups.end()) continue;
      for (const Tokens& member : members->second) {
        Tokens& next = waiting.emplace_back(one.begin(), one.end() - 1);
        if (next.empty() && std::ranges::count(m.parameters, member[0].text, &Variable::name) > 0)
          next = {{Token::Kind::word, one[0].where, "this"},
                  {Token::Kind::symbol, one[0].where, "."}};
        for (const Token& t : member) next.push_back({t.kind, one.back().where, t.text});
      }
    }
  }
  return all;
}

}  // namespace heapsum::jml
