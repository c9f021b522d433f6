// SPDX-License-Identifier: Apache-2.0
#include "implementations.hpp"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

namespace {

struct Usual {
  std::string_view type, first, second{};
};

constexpr std::string_view kComparable = "java/lang/Comparable";

constexpr Usual kUsual[] = {
    {"java/io/InputStream", "java/io/ByteArrayInputStream"},
    {"java/io/OutputStream", "java/io/ByteArrayOutputStream"},
    {"java/io/Reader", "java/io/StringReader"},
    {"java/io/Writer", "java/io/StringWriter"},
    {"java/lang/Appendable", "java/lang/StringBuilder"},
    {"java/lang/CharSequence", "java/lang/String", "java/lang/StringBuilder"},
    {kComparable, "java/lang/Integer"},
    {"java/lang/Iterable", "java/util/ArrayList", "java/util/HashSet"},
    {"java/lang/Number", "java/lang/Integer", "java/lang/Double"},
    {"java/util/AbstractCollection", "java/util/ArrayList"},
    {"java/util/AbstractList", "java/util/ArrayList"},
    {"java/util/AbstractMap", "java/util/HashMap"},
    {"java/util/AbstractQueue", "java/util/PriorityQueue"},
    {"java/util/AbstractSet", "java/util/HashSet"},
    {"java/util/Collection", "java/util/ArrayList", "java/util/HashSet"},
    {"java/util/Deque", "java/util/ArrayDeque", "java/util/LinkedList"},
    {"java/util/Dictionary", "java/util/Hashtable"},
    {"java/util/List", "java/util/ArrayList", "java/util/LinkedList"},
    {"java/util/Map", "java/util/HashMap"},
    {"java/util/Map$Entry", "java/util/AbstractMap$SimpleEntry"},
    {"java/util/NavigableMap", "java/util/TreeMap"},
    {"java/util/NavigableSet", "java/util/TreeSet"},
    {"java/util/Queue", "java/util/LinkedList", "java/util/ArrayDeque"},
    {"java/util/SequencedCollection", "java/util/ArrayList", "java/util/LinkedHashSet"},
    {"java/util/SequencedMap", "java/util/LinkedHashMap"},
    {"java/util/SequencedSet", "java/util/LinkedHashSet"},
    {"java/util/Set", "java/util/HashSet"},
    {"java/util/SortedMap", "java/util/TreeMap"},
    {"java/util/SortedSet", "java/util/TreeSet"},
    {"java/util/concurrent/ConcurrentMap", "java/util/concurrent/ConcurrentHashMap"},
    {"java/util/concurrent/locks/Lock", "java/util/concurrent/locks/ReentrantLock"},
    {"org/apache/commons/logging/Log", "org/apache/commons/logging/impl/NoOpLog"},
    {"org/apache/logging/log4j/Logger", "org/apache/logging/log4j/simple/SimpleLogger"},
    {"org/slf4j/Logger", "org/slf4j/helpers/NOPLogger"},
};

}  // namespace

bool Implementations::is_open(const Klass& k) const {
  return !is_about_runtime_ && k.is_abstract() && k.file->flags.is_public() &&
         classfile::is_of_the_runtime(k.name);
}

std::vector<std::string> Implementations::of(const std::string& type) const {
  if (const auto at = chosen_.find(type); at != chosen_.end()) return at->second;
  const auto usual = std::ranges::find(kUsual, type, &Usual::type);
  if (usual == std::end(kUsual)) return {};
  if (!classfile::is_of_the_runtime(type) && hierarchy_.find(std::string(usual->first)).missing)
    return {};
  std::vector<std::string> all{std::string(usual->first)};
  if (!usual->second.empty()) all.emplace_back(usual->second);
  return all;
}

/// People leave out the packages that everybody knows.
std::string Implementations::internal_name(const std::string& written) {
  std::string name = written;
  std::ranges::replace(name, '.', '/');
  for (const std::string package : {"", "java/util/", "java/util/function/", "java/lang/"})
    if (!hierarchy_.find(package + name).missing) return package + name;
  return {};
}

std::string Implementations::instead(
    const std::map<std::string, std::vector<std::string>>& chosen) {
  const auto wrong = [](const std::string& what) {
    return fmt::format("heapsum: error: --implementation: {}\n", what);
  };
  for (const auto& [written, all] : chosen) {
    const std::string type = internal_name(written);
    if (type.empty()) return wrong(fmt::format("there is no class {}", written));
    if (!is_open(hierarchy_.find(type)))
      return wrong(fmt::format("{} is not an interface or abstract class of the JDK", written));
    for (const std::string& one : all) {
      const std::string name = internal_name(one);
      if (name.empty()) return wrong(fmt::format("there is no class {}", one));
      if (hierarchy_.find(name).is_abstract() || !hierarchy_.is_below(name, type))
        return wrong(fmt::format("{} is not a concrete subtype of {}", one, written));
      chosen_[type].push_back(name);
      wanted_.insert(name);
    }
  }
  return {};
}

/// A list is an input, and the program has no comparable class for its elements. The results of a stub would be a step beyond the
/// default --k there, so they may be integers too.
bool Implementations::compares_elements() const {
  return (used_.contains("java/util/List") || used_.contains("java/util/Collection")) &&
         std::ranges::any_of(stubs_.asked(), [](const JavaNames::Stub& stub) {
           return stub.of == kComparable && !stub.answers.empty();
         });
}

std::set<std::string> Implementations::input_types() const {
  std::set<std::string> types = stubs_.asked_types();
  types.insert(fields_.own_types().begin(), fields_.own_types().end());
  return types;
}

/// Only the tests count that an input of the type can meet, and that some such input fails.
bool Implementations::fails_all_tests(const std::string& name, const std::string& type) {
  return std::ranges::none_of(tests_, [&](const auto& test) {
    const auto& [of, tested] = test;
    if (tested.empty()) return of == type;
    return hierarchy_.is_below(type, of) && !hierarchy_.is_below(type, tested) &&
           hierarchy_.is_below(name, tested);
  });
}

/// The user's own choice of classes is complete.
bool Implementations::needs_other(const std::string& type) {
  if (type.empty() || !is_open(hierarchy_.find(type)) || stubs_.has_stub(type) ||
      chosen_.contains(type))
    return false;
  if (hidden_.contains(type)) return true;
  std::vector<std::string> known = of(type);
  for (const std::string& name : classes_.order())
    if (!classfile::is_of_the_runtime(name) && !classes_.klass(name).is_abstract() &&
        !classes_.is_opaque(name) && hierarchy_.is_below(name, type))
      known.push_back(name);
  return std::ranges::none_of(known,
                              [&](const std::string& name) { return fails_all_tests(name, type); });
}

bool Implementations::add_others() {
  const std::size_t before = classes_.order().size();
  std::set<std::string> types = input_types();
  for (const std::string& type : hidden_)
    if (fields_.types().contains(type)) types.insert(type);  // such as the comparator of a TreeMap
  for (const std::string& type : types)
    if (needs_other(type)) stubs_.make_other(hierarchy_.find(type));
  return classes_.order().size() > before;
}

void Implementations::also(const std::string& name) {
  wanted_.insert(name);
  usual_.insert(name);
  classes_.reach(name);
}

void Implementations::settle() {
  if (!uses_all_chosen_) return;
  for (const auto& [type, all] : chosen_)
    for (const std::string& name : classes_.order()) {
      if (is_wanted(name) || !hierarchy_.is_below(name, type)) continue;
      std::vector<std::string>& never_as = classes_.home(name).never_as;
      never_as.insert(never_as.end(), {classes_.home(type).name, std::string(syntax::kObject)});
    }
}

bool Implementations::add() {
  std::set<std::string> types = is_about_runtime_ ? std::set<std::string>() : input_types();
  if (uses_all_chosen_)
    for (const auto& [type, all] : chosen_) types.insert(type);
  bool more = false;
  for (const std::string& type : types) {
    if (type == kComparable && !chosen_.contains(type) && !compares_elements()) continue;
    const std::vector<std::string> all = of(type);
    if (all.empty() || !used_.emplace(type, all).second) continue;
    for (const std::string& name : all) {
      usual_.insert(name);
      more |= !classes_.has(name);
      classes_.reach(name);
    }
  }
  return more;
}

}  // namespace heapsum::lower
