// SPDX-License-Identifier: Apache-2.0
// The calls by which a program uses the default locale or character set. A verdict names what it assumes of them.
#include <algorithm>
#include <array>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

struct LocaleUse {
  std::string_view owner, method;
  std::string_view marker;  // the method of HeapsumLocale.java that gets the call's first string
};

constexpr auto kLocaleUses = std::to_array<LocaleUse>({
    {"java/lang/String", "toLowerCase", "lower"},
    {"java/lang/String", "toUpperCase", "upper"},
    {"java/lang/String", "format", "format"},
    {"java/lang/String", "formatted", "format"},
    {"java/io/PrintStream", "format", "format"},
    {"java/io/PrintStream", "printf", "format"},
    {"java/io/PrintWriter", "format", "format"},
    {"java/io/PrintWriter", "printf", "format"},
    {"java/util/Formatter", "format", "format"},
    {"java/time/format/DateTimeFormatter", "ofPattern", "pattern"},
});

/// Each has overloads that take the character set or its name.
bool uses_default_charset(const MethodRef& ref) {
  const std::string_view owner = ref.owner.name, type = ref.descriptor;
  if (owner == kString)
    return ref.name == "<init>" ? type == "([B)V" || type == "([BII)V" : type == "()[B";
  if (owner == "java/io/ByteArrayOutputStream") return type == "()Ljava/lang/String;";
  return (owner == "java/io/InputStreamReader" || owner == "java/io/OutputStreamWriter" ||
          owner == "java/io/PrintWriter" || owner == "java/io/PrintStream") &&
         ref.name == "<init>" && (type.ends_with("Stream;)V") || type.ends_with("Stream;Z)V"));
}

}  // namespace

void note_default_charset(Body& b, const MethodRef& ref) {
  if (!uses_default_charset(ref) || classfile::is_of_the_runtime(b.method.owner().name)) return;
  b.symbols.note("default charset", [](World& w) {
    w.remarks.trust(assumptions::Trust::jdk_models, "the default character set extends ASCII");
  });
}

void note_default_locale(Body& b, const MethodRef& ref) {
  const auto* const use = std::ranges::find_if(kLocaleUses, [&](const LocaleUse& one) {
    return one.method == ref.name && one.owner == ref.owner.name;
  });
  if (use == kLocaleUses.end() || classfile::is_of_the_runtime(b.method.owner().name) ||
      ref.descriptor.contains("Ljava/util/Locale;") || !b.hierarchy.method(ref))
    return;
  const std::string marker(use->marker);
  const SymbolId hole = b.symbols.hole("locale " + marker, [marker](World& w) -> Filler {
    w.remarks.trust(assumptions::Trust::jdk_models, "the default locale is English");
    if (!w.compares_versions) return {};
    return call_of(
        model_in(w, {"java/lang/HeapsumLocale", marker, "(Ljava/lang/String;)Ljava/lang/String;"}));
  });
  const auto& parameters = ref.type->parameters;
  const bool is_argument = !parameters.empty() && parameters[0].class_name == kString;
  Value& string = b.stack.below_top(parameters.size() - (is_argument ? 1 : 0));
  if (string.type.of == kString) string = b.expr.through(hole, string);
}

}  // namespace heapsum::lower
