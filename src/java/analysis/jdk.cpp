// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/jdk.hpp>

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::analysis {

namespace {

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
  if (is_listed(owner, JdkClass::collection) && !is_access_ordered) return Use::writes;

  const bool is_plain = is_value_class(owner) || owner.starts_with("java/util/Abstract") ||
                        is_in(owner, "java/lang/", "Object Enum Record Number StringBuilder") ||
                        hierarchy.is_below(owner, std::string(classfile::kThrowable));
  return is_plain && takes_only_text(*ref.type) ? Use::looks : Use::unknown;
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

bool is_pooled_class(std::string_view name) { return is_listed(name, JdkClass::pooled); }
bool is_logging_class(std::string_view name) { return is_listed(name, JdkClass::logging); }
bool is_value_class(std::string_view name) { return is_listed(name, JdkClass::immutable); }

bool is_inert(const classfile::FieldType& type) {
  return type.kind != classfile::TypeKind::reference || is_listed(type.class_name, JdkClass::inert);
}

bool is_input_class(std::string_view name) {
  return is_listed(name, JdkClass::collection) ||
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
  // A caller's subclass may change, so the type is not immutable. The clocks that these methods return are.
  if (is_in(owner, "java/time/", "Clock InstantSource") &&
      is_among(ref.name, "fixed system* offset tick* withZone"))
    return Use::wraps;
  if (owner == "java/util/Comparator" && ref.name == "equals") return Use::looks;
  if (owner == "java/util/Comparator") return ref.name == "compare" ? Use::unknown : Use::wraps;
  if (only_looks(owner, ref))
    return ref.name == "valueOf" && owner == classfile::kEnum ? Use::unknown : Use::looks;
  if (!is_container(hierarchy, owner)) return Use::unknown;
  const auto place = hierarchy.method(owner, ref.name, ref.descriptor);
  if (!place || place->method->flags.is_static())
    return is_in(owner, "java/util/", "List Set Map Optional") ? Use::wraps : Use::unknown;
  if (ref.name == "stream") return Use::freezes;
  if (is_listed(ref.name, JdkMethod::reads)) return Use::reads;
  return is_among(ref.name, "getChars drainTo copyInto") ? Use::unknown : Use::writes;
}

bool calls_at_once(const classfile::MethodRef& ref) {
  return ref.owner.name.starts_with("java/") && is_listed(ref.name, JdkMethod::calls_at_once);
}

bool is_known_writer(const classfile::MethodRef& ref) {
  return is_listed(ref.name, JdkMethod::writes);
}

bool only_looks_at_arguments(const classfile::MethodRef& ref) {
  const bool is_error = ref.name == "<init>" && is_in(ref.owner.name, "java/", "*Exception *Error");
  return (is_error || is_listed(ref.owner.name, JdkClass::looking)) && ref.name != "clone" &&
         std::ranges::all_of(ref.type->parameters, [](const classfile::FieldType& type) {
           return !type.is_array() &&
                  (is_inert(type) || is_in(type.class_name, "java/lang/", "Object CharSequence"));
         });
}

bool only_wraps(const classfile::MethodRef& ref) {
  if (ref.owner.type.is_array()) return ref.name == "clone";
  if (ref.name == "<init>") return ref.owner.name == "java/util/ArrayList";
  return ref.owner.name.starts_with("java/util/") &&
         is_among(ref.name, "unmodifiable* copyOf ofNullable");
}

bool takes_only_text(const classfile::MethodDescriptor& type) {
  return std::ranges::all_of(type.parameters, [](const classfile::FieldType& p) {
    return p.class_name.empty() || p.class_name == classfile::kString;
  });
}

bool is_self_contained(const classfile::MethodRef& ref) {
  const std::string_view owner = ref.owner.name;
  if (is_in(owner, "java/lang/", "System Class"))
    return is_among(ref.name, "arraycopy desiredAssertionStatus");
  if (!takes_only_text(*ref.type)) return false;
  if (ref.name != "<init>")
    return is_listed(owner, JdkClass::plain_value) ||
           is_in(owner, "java/", "lang/Math util/Arrays");
  return is_listed(owner, JdkClass::root) || is_listed(owner, JdkClass::collection) ||
         is_in(owner, "java/", "lang/Number lang/StringBuilder util/Abstract*");
}

bool result_may_wrap(const classfile::MethodRef& ref) {
  const std::string type = ref.type->returns ? name_of(*ref.type->returns) : "";
  if (type == classfile::kObject) return ref.name == "clone";
  return !type.empty() && !type.starts_with('[') && !is_value_class(type) &&
         !type.starts_with("java/util/Optional") && !is_among(ref.name, "toList summaryStatistics");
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

}  // namespace heapsum::analysis
