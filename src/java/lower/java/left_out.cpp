// SPDX-License-Identifier: Apache-2.0
#include "left_out.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>

#include <fmt/format.h>

#include <heapsum/models/models.hpp>

#include "models/models.hpp"

namespace heapsum::lower {

namespace {

// The runtime's dealings with the machine, with itself, and with text: nothing to execute symbolically.
constexpr auto kLeftOut = std::to_array<std::string_view>({"java/io/",
                                                           "java/nio/",
                                                           "java/net/",
                                                           "java/security/",
                                                           "java/text/",
                                                           "java/time/chrono/Hijrah",
                                                           "java/time/chrono/Japanese",
                                                           "java/time/chrono/Minguo",
                                                           "java/time/chrono/ThaiBuddhist",
                                                           "java/time/format/ZoneName",
                                                           "java/time/zone/Tzdb",
                                                           "java/time/zone/ZoneRulesProvider",
                                                           "java/lang/invoke/",
                                                           "java/lang/reflect/",
                                                           "java/lang/constant/",
                                                           "java/lang/module/",
                                                           "java/lang/ref/",
                                                           "java/util/concurrent/",
                                                           "java/util/logging/",
                                                           "java/lang/ConditionalSpecialCasing",
                                                           "java/util/Locale",
                                                           "java/util/ServiceLoader",
                                                           "java/lang/System",
                                                           "java/lang/Thread",
                                                           "java/lang/Class",
                                                           "java/lang/Runtime",
                                                           "java/lang/StackTrace",
                                                           "jdk/",
                                                           "sun/",
                                                           "com/sun/"});

// Of these the methods are lowered all the same.
constexpr auto kLowered = std::to_array<std::string_view>(
    {"java/util/concurrent/atomic/AtomicInteger", "java/util/concurrent/atomic/AtomicLong",
     "java/util/concurrent/atomic/AtomicBoolean", "java/util/concurrent/atomic/AtomicReference",
     "jdk/internal/util/ArraysSupport", "jdk/internal/util/Preconditions", "jdk/internal/math/",
     "jdk/internal/util/DecimalDigits", "jdk/internal/util/NullableKeyValueHolder",
     "jdk/internal/util/random/RandomSupport", "java/util/concurrent/ConcurrentHashMap",
     "java/util/concurrent/ConcurrentMap", "java/util/concurrent/CopyOnWriteArrayList",
     "java/util/concurrent/locks/Lock", "java/util/concurrent/TimeUnit",
     "java/util/concurrent/Callable", "java/lang/ThreadLocal$Supplied",
     "java/lang/reflect/Modifier", "java/text/ParsePosition"});

// These are lowered too, and have no fields or need no facts about them.
constexpr auto kLoweredHelpers = std::to_array<std::string_view>(
    {"java/util/Locale$Category", "java/util/concurrent/Blocking",
     "java/util/concurrent/atomic/LongAdder", "java/util/concurrent/atomic/Striped64",
     "java/util/concurrent/locks/Condition", "jdk/internal/util/ByteArray",
     "jdk/internal/util/DateTimeHelper", "jdk/internal/util/ModifiedUtf"});

// These are lowered for the objects that the program allocates.
constexpr auto kLoweredIfMade = std::to_array<std::string_view>(
    {"java/nio/Buffer", "java/nio/ByteBuffer", "java/nio/ByteOrder", "java/nio/HeapByteBuffer",
     "java/util/concurrent/ArrayBlockingQueue", "java/util/concurrent/ConcurrentLinkedQueue",
     "java/util/concurrent/CopyOnWriteArraySet", "java/util/concurrent/LinkedBlocking",
     "java/util/concurrent/locks/LoneCondition", "java/util/logging/Level"});

bool starts_with_any(std::string_view name, std::span<const std::string_view> prefixes) {
  return std::ranges::any_of(prefixes,
                             [&](std::string_view prefix) { return name.starts_with(prefix); });
}

// The streams of java.io that work in memory are lowered too. models/texts/streams.txt describes the inputs of the first list.
constexpr auto kInputStreams = std::to_array<std::string_view>(
    {"BufferedReader", "ByteArray", "Closeable", "Filter", "Flushable", "InputStream",
     "OutputStream", "PrintWriter", "Reader", "StringReader", "StringWriter", "Writer"});
constexpr auto kOnlyMadeStreams = std::to_array<std::string_view>(
    {"BufferedInput", "BufferedOutput", "BufferedWriter", "CharArray", "Data", "LineNumberReader",
     "Pushback", "StreamTokenizer"});

bool is_stream_among(const Klass& k, std::span<const std::string_view> prefixes) {
  constexpr std::string_view kPackage = "java/io/";
  return k.name.starts_with(kPackage) &&
         std::ranges::any_of(prefixes, [&](std::string_view prefix) {
           return std::string_view(k.name).substr(kPackage.size()).starts_with(prefix);
         });
}

// The public classes whose objects may be inputs. Their fields have facts in models/texts, or may have any value.
constexpr auto kInputClasses = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"java/lang/",
     "Boolean Byte Character Double Enum Float Integer Long Short String StringBuffer "
     "StringBuilder"},
    {"java/math/", "BigDecimal BigInteger MathContext"},
    {"java/time/", "Duration Instant LocalDate LocalDateTime LocalTime Period Year YearMonth"},
    {"java/util/",
     "AbstractList AbstractMap AbstractMap$SimpleEntry AbstractMap$SimpleImmutableEntry ArrayDeque "
     "ArrayList Date Dictionary HashMap HashSet Hashtable LinkedHashMap LinkedList Optional "
     "OptionalDouble OptionalInt OptionalLong PriorityQueue Properties Random TreeMap TreeSet UUID "
     "Vector"},
});

bool is_listed_input(std::string_view name) {
  return std::ranges::any_of(kInputClasses, [&](const auto& row) {
    return name.starts_with(row.first) &&
           fmt::format(" {} ", row.second)
                   .find(fmt::format(" {} ", name.substr(row.first.size()))) != std::string::npos;
  });
}

/// Only the class's own code can give some field a value. Exceptions and enums have models of their own.
bool has_hidden_state(const Klass& k) {
  if (k.super == kEnum || k.name == kThrowable || k.name.ends_with("Exception") ||
      k.name.ends_with("Error"))
    return false;
  return std::ranges::any_of(k.file->fields, [](const classfile::Field& f) {
    return !f.flags.is_static() && !models::is_model(f.flags) &&
           (!f.flags.is_public() || f.flags.is_final());
  });
}

// An input reaches these through a public supertype, or they are lowered although their package is not.
constexpr auto kOnlyMade = std::to_array<std::string_view>(
    {"java/time/", "java/util/regex/", "java/util/stream/",
     "java/util/concurrent/ConcurrentHashMap$Collection",
     "java/util/concurrent/CopyOnWriteArrayList", "java/util/RegularEnumSet",
     "java/util/JumboEnumSet", "java/util/Hashtable$Enumerator"});

// Classes whose initialisers are not run: they deal with the machine, or only with what nobody asks for.
constexpr auto kNotInitialised =
    std::to_array<std::string_view>({"java/lang/String",
                                     "java/lang/StringConcatHelper",
                                     "java/lang/Throwable",
                                     "java/lang/Math",
                                     "java/lang/StrictMath",
                                     "jdk/internal/util/ArraysSupport",
                                     "java/util/concurrent/atomic/AtomicInteger",
                                     "java/util/concurrent/atomic/AtomicLong",
                                     "java/util/concurrent/atomic/AtomicBoolean",
                                     "java/util/concurrent/atomic/AtomicReference",
                                     "java/util/Random",
                                     "java/util/concurrent/atomic/AtomicIntegerArray",
                                     "java/util/concurrent/atomic/AtomicLongArray",
                                     "java/util/concurrent/atomic/AtomicReferenceArray",
                                     "java/util/concurrent/atomic/Striped64",
                                     "java/util/logging/Level$KnownLevel",
                                     "jdk/internal/util/ByteArray",
                                     "java/time/Clock",
                                     "java/time/MonthDay",
                                     "java/time/Year",
                                     "java/time/YearMonth",
                                     "java/time/ZoneId"});

struct ModelledField {
  std::string_view owner, name;
};
constexpr auto kModelledFields =
    std::to_array<ModelledField>({{"java/lang/System", "out"},
                                  {"java/lang/System", "err"},
                                  {"java/lang/Class", "name"},
                                  {"java/io/File", "separator"},
                                  {"java/io/File", "separatorChar"},
                                  {"java/io/File", "pathSeparator"},
                                  {"java/io/File", "pathSeparatorChar"},
                                  {"java/util/Locale", "ROOT"},
                                  {"java/util/Locale", "ENGLISH"},
                                  {"java/util/Locale", "US"},
                                  {"java/nio/charset/StandardCharsets", "UTF_8"},
                                  {"java/nio/charset/StandardCharsets", "UTF_16"},
                                  {"java/nio/charset/StandardCharsets", "UTF_16BE"},
                                  {"java/nio/charset/StandardCharsets", "UTF_16LE"},
                                  {"java/nio/charset/StandardCharsets", "US_ASCII"},
                                  {"java/nio/charset/StandardCharsets", "ISO_8859_1"}});

}  // namespace

bool is_modelled(const FieldPlace& place) {
  if (models::is_model(place.field->flags)) return true;
  return std::ranges::any_of(kModelledFields, [&](const ModelledField& f) {
    return f.owner == place.owner->name && f.name == place.field->name;
  });
}

bool is_modelled(const MethodPlace& place) {
  if (models::is_model(place.method->flags)) return true;
  return model(place.owner->name, place.method->name, place.method->descriptor).has_value();
}

bool has_body(const MethodPlace& place) {
  return place.method->code.has_value() ||
         model(place.owner->name, place.method->name, place.method->descriptor);
}

bool is_not_initialised(const Klass& k) {
  return std::ranges::find(kNotInitialised, k.name) != kNotInitialised.end();
}

bool is_only_made(const Klass& k) {
  if (k.file == nullptr || !classfile::is_of_the_runtime(k.name) || is_listed_input(k.name))
    return false;
  if (starts_with_any(k.name, kLoweredIfMade) || starts_with_any(k.name, kOnlyMade) ||
      is_stream_among(k, kOnlyMadeStreams))
    return true;
  // Of the packages that are left out, only listed classes are lowered at all.
  return k.file->flags.is_public() && !k.is_made() && !starts_with_any(k.name, kLeftOut) &&
         has_hidden_state(k);
}

bool is_left_out(Hierarchy& hierarchy, const Klass& k) {
  if (starts_with_any(k.name, kLoweredHelpers) || starts_with_any(k.name, kLoweredIfMade))
    return false;
  const auto is_named = [&](std::string_view prefix) { return k.name.starts_with(prefix); };
  if (std::ranges::any_of(kLowered, is_named) || is_stream_among(k, kInputStreams) ||
      is_stream_among(k, kOnlyMadeStreams))
    return false;
  const bool is_of_runtime = std::ranges::any_of(kLeftOut, is_named);
  return is_of_runtime && !hierarchy.is_below(k.name, std::string(kThrowable));
}

bool computes_known_numbers(const Klass& k) {
  return starts_with_any(
      k.name, std::to_array<std::string_view>({"java/lang/FdLibm", "java/lang/MathResult",
                                               "java/lang/MathSeries", "java/lang/MathWide"}));
}

bool is_pooled(std::string_view name) { return std::ranges::count(kPooled, name) > 0; }

}  // namespace heapsum::lower
