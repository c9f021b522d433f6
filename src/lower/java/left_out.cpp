// SPDX-License-Identifier: Apache-2.0
#include "left_out.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>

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

// The classes of java.time whose inputs models/texts/time.txt describes.
constexpr auto kInputTimes =
    std::to_array<std::string_view>({"Duration", "Instant", "LocalDate", "LocalDateTime",
                                     "LocalTime", "Period", "Year", "YearMonth"});

bool starts_with_any(std::string_view name, std::span<const std::string_view> prefixes) {
  return std::ranges::any_of(prefixes,
                             [&](std::string_view prefix) { return name.starts_with(prefix); });
}

bool is_only_made_time(std::string_view name) {
  constexpr std::string_view kPackage = "java/time/";
  return name.starts_with(kPackage) &&
         std::ranges::count(kInputTimes, name.substr(kPackage.size())) == 0;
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

// Nothing says what their fields keep true.
constexpr auto kOnlyMade = std::to_array<std::string_view>(
    {"java/util/regex/", "java/util/stream/", "java/util/concurrent/ConcurrentHashMap$Collection",
     "java/util/concurrent/CopyOnWriteArrayList", "java/util/EnumMap", "java/util/EnumSet",
     "java/util/RegularEnumSet", "java/util/JumboEnumSet", "java/util/Hashtable$Enumerator",
     "java/util/IdentityHashMap", "java/util/WeakHashMap", "java/util/BitSet",
     "java/util/StringJoiner", "java/util/StringTokenizer"});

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
  if (starts_with_any(k.name, kLoweredIfMade) || is_only_made_time(k.name)) return true;
  return is_stream_among(k, kOnlyMadeStreams) ||
         std::ranges::any_of(kOnlyMade,
                             [&](std::string_view prefix) { return k.name.starts_with(prefix); });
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
