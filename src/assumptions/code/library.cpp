// SPDX-License-Identifier: Apache-2.0
#include "library.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::assumptions {

namespace {

constexpr std::string_view kModelledCollections =
    "ArrayList LinkedList Vector Stack ArrayDeque PriorityQueue HashMap LinkedHashMap TreeMap "
    "HashSet LinkedHashSet TreeSet";
constexpr std::string_view kReaders =
    "size isEmpty empty get getOrDefault getFirst getLast first last firstKey lastKey floorKey "
    "ceilingKey lowerKey higherKey floor ceiling lower higher contains containsAll containsKey "
    "containsValue indexOf lastIndexOf peek peekFirst peekLast element elementAt iterator "
    "listIterator descendingIterator hasNext next hasPrevious previous keySet values entrySet "
    "getKey getValue subList forEach toArray toString hashCode equals clone isPresent ifPresent "
    "orElse orElseThrow length charAt substring firstEntry lastEntry floorEntry ceilingEntry "
    "lowerEntry higherEntry headMap tailMap subMap headSet tailSet subSet descendingMap "
    "descendingSet descendingKeySet navigableKeySet firstElement lastElement search";
constexpr auto kWriterPrefixes = std::to_array<std::string_view>(
    {"<init>", "add",      "append",  "arraycopy", "clear",     "compute", "delete",
     "fill",   "getChars", "insert",  "merge",     "nextBytes", "offer",   "poll",
     "pop",    "push",     "put",     "read",      "remove",    "replace", "retain",
     "rotate", "set",      "shuffle", "sort",      "swap"});

Use use_of_helper(std::string_view name) {
  if (is_among(name, "toString deepToString equals deepEquals hashCode deepHashCode mismatch"))
    return Use::looks;
  if (is_among(name, "asList copyOf copyOfRange binarySearch min max frequency")) return Use::reads;
  if (is_among(name, "fill sort setAll addAll reverse swap")) return Use::writes;
  if (name == "stream" || name.starts_with("unmodifiable")) return Use::freezes;
  const bool wraps = name.starts_with("empty") || name.starts_with("singleton") ||
                     is_among(name, "nCopies reverseOrder");
  return wraps ? Use::wraps : Use::unknown;
}

Use use_of_constructor(classfile::Hierarchy& hierarchy, const std::string& owner,
                       const classfile::MethodRef& ref) {
  const bool is_access_ordered = ref.descriptor == "(IFZ)V";  // then even get writes
  if (is_in(owner, "java/util/", kModelledCollections) && !is_access_ordered) return Use::writes;
  const bool takes_only_text = std::ranges::all_of(ref.type->parameters, [](const auto& type) {
    return type.class_name.empty() || type.class_name == classfile::kString;
  });
  const bool is_plain = is_value_class(owner) || owner.starts_with("java/util/Abstract") ||
                        is_in(owner, "java/lang/", "Object Enum Record Number StringBuilder") ||
                        hierarchy.is_below(owner, std::string(classfile::kThrowable));
  return is_plain && takes_only_text ? Use::looks : Use::unknown;
}

bool only_looks(const std::string& owner, const classfile::MethodRef& ref) {
  if (owner == classfile::kString)
    return !is_among(ref.name, "getChars transform describeConstable") &&
           ref.descriptor != "(II[BI)V";
  const bool takes_values = std::ranges::all_of(ref.type->parameters, [](const auto& type) {
    return !type.is_array() && (type.class_name.empty() || is_value_class(type.class_name));
  });
  if (is_value_class(owner) && owner != "java/lang/Class" && takes_values) return true;
  return is_in(owner, "java/lang/", "Object Enum Comparable CharSequence") ||
         (owner == "java/io/PrintStream" && ref.name.starts_with("print")) ||
         (owner == "java/lang/System" && ref.name == "identityHashCode") ||
         (owner == "java/lang/Class" && ref.name == "isInstance") ||
         (owner == "java/util/Objects" &&
          is_among(ref.name, "equals hash hashCode isNull nonNull"));
}

}  // namespace

bool is_among(std::string_view word, std::string_view words) {
  return fmt::format(" {} ", words).find(fmt::format(" {} ", word)) != std::string::npos;
}

bool is_in(std::string_view name, std::string_view package, std::string_view classes) {
  return name.starts_with(package) && is_among(name.substr(package.size()), classes);
}

bool is_pooled_class(std::string_view name) {
  return is_in(name, "java/lang/", "String Integer Long Short Byte Character Boolean");
}

bool is_logging_class(std::string_view name) {
  return name == "java/util/logging/Logger" || is_in(name, "org/slf4j/", "Logger LoggerFactory") ||
         is_in(name, "org/apache/commons/logging/", "Log LogFactory") ||
         is_in(name, "org/apache/logging/log4j/", "Logger LogManager");
}

bool is_value_class(std::string_view name) {
  if (name == "java/time/format/DateTimeFormatterBuilder") return false;
  if (is_logging_class(name)) return true;
  return is_pooled_class(name) || is_in(name, "java/lang/", "Float Double Class") ||
         is_in(name, "java/math/", "BigInteger BigDecimal") || name.starts_with("java/time/") ||
         is_in(name, "java/", "util/regex/Pattern util/Locale nio/charset/Charset");
}

bool is_input_class(std::string_view name) {
  return is_in(name, "java/util/", kModelledCollections) ||
         is_in(name, "java/lang/", "Object StringBuilder") ||
         is_in(name, "java/util/concurrent/atomic/Atomic", "Integer Long Boolean Reference");
}

bool is_container(classfile::Hierarchy& hierarchy, const std::string& name) {
  if (name.starts_with('[')) return true;
  if (name.starts_with("java/util/stream/")) return false;
  return is_in(name, "java/", "util/Optional lang/StringBuilder lang/Iterable util/Map$Entry") ||
         hierarchy.is_below(name, "java/util/Collection") ||
         hierarchy.is_below(name, "java/util/Map") ||
         hierarchy.is_below(name, "java/util/Iterator");
}

Use use_of(classfile::Hierarchy& hierarchy, const std::string& owner,
           const classfile::MethodRef& ref) {
  if (owner.starts_with("heapsum/Jml")) return Use::looks;
  if (is_logging_class(owner) &&
      is_among(ref.name, "getLogger getLog trace debug info warn error fatal log"))
    return Use::looks;
  if (!classfile::is_of_the_runtime(owner)) return Use::unknown;
  if (ref.name == "clone" && ref.type->parameters.empty()) return Use::reads;
  if (ref.name == "<init>") return use_of_constructor(hierarchy, owner, ref);
  if (owner == "java/lang/System" && ref.name == "arraycopy") return Use::copies_into;
  if (is_in(owner, "java/util/", "Arrays Collections")) return use_of_helper(ref.name);
  if (owner == "java/util/Comparator" && ref.name == "equals") return Use::looks;
  if (owner == "java/util/Comparator") return ref.name == "compare" ? Use::unknown : Use::wraps;
  if (only_looks(owner, ref))
    return ref.name == "valueOf" && owner == classfile::kEnum ? Use::unknown : Use::looks;
  if (!is_container(hierarchy, owner)) return Use::unknown;
  const auto place = hierarchy.method(owner, ref.name, ref.descriptor);
  if (!place || place->method->flags.is_static())
    return is_in(owner, "java/util/", "List Set Map Optional") ? Use::wraps : Use::unknown;
  if (ref.name == "stream") return Use::freezes;
  if (is_among(ref.name, kReaders)) return Use::reads;
  return is_among(ref.name, "getChars drainTo copyInto") ? Use::unknown : Use::writes;
}

bool calls_at_once(const classfile::MethodRef& ref) {
  return ref.owner.name.starts_with("java/") &&
         is_among(ref.name,
                  "forEach forEachOrdered removeIf compute computeIfAbsent computeIfPresent merge "
                  "replaceAll setAll sort ifPresent");
}

bool is_known_writer(const classfile::MethodRef& ref) {
  return is_among(ref.name, "reverse toArray") ||
         std::ranges::any_of(kWriterPrefixes,
                             [&](std::string_view prefix) { return ref.name.starts_with(prefix); });
}

bool compares_by_equals(classfile::Hierarchy& hierarchy, const std::string& owner,
                        const classfile::Method& method) {
  const std::string outer = classfile::top_level(owner);
  if (outer == "java/util/IdentityHashMap") return false;
  if (method.name == "equals" || outer.starts_with("java/util/Heapsum") ||
      is_in(outer, "java/", "lang/String util/Arrays util/Objects"))
    return true;
  return is_container(hierarchy, owner) || is_container(hierarchy, outer);
}

bool is_null_check(const classfile::MethodRef& ref) {
  return ref.owner.name == "java/util/Objects" && ref.name == "requireNonNull" &&
         is_among(ref.descriptor,
                  "(Ljava/lang/Object;)Ljava/lang/Object; "
                  "(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Object;");
}

bool never_returns_null(const classfile::MethodRef& ref) {
  const std::string_view owner = ref.owner.name, name = ref.name;
  if (owner.starts_with('[')) return name == "clone";
  if (is_logging_class(owner)) return is_among(name, "getLogger getLog");
  if (owner.starts_with("java/time/")) return name.starts_with("of") || name == "now";
  // String.valueOf returns what toString returns, which may be null.
  if (is_value_class(owner))
    return is_among(name, "valueOf compile format join") &&
           ref.descriptor != "(Ljava/lang/Object;)Ljava/lang/String;";
  if (owner == "java/util/Arrays") return is_among(name, "copyOf copyOfRange asList");
  if (owner == "java/util/Collections") return !is_among(name, "min max");
  return owner == "java/util/Comparator" ||
         (is_in(owner, "java/util/", "List Set Map Optional EnumSet") &&
          is_among(name, "of copyOf entry ofEntries ofNullable empty noneOf allOf"));
}

}  // namespace heapsum::assumptions
