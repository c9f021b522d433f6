// SPDX-License-Identifier: Apache-2.0
#include "recipes.hpp"

#include <algorithm>
#include <array>
#include <span>

#include <fmt/format.h>
#include <fnmatch.h>

#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

namespace {

/// Names are internal ones without "java/".
struct Recipe {
  std::string_view types;  // separated by spaces; the first is the result's
  std::string_view method = "<init>";
  std::string_view parameters{};  // as in a descriptor
  std::string_view owner{};       // unless it is the result's type
};

constexpr std::string_view kOfString = "Ljava/lang/String;";

constexpr auto kSimpleRecipes = std::to_array<Recipe>({
    {"lang/Integer lang/Object lang/Comparable lang/Number io/Serializable", "valueOf", "I"},
    {"lang/Long", "valueOf", "J"},
    {"lang/Short", "valueOf", "S"},
    {"lang/Byte", "valueOf", "B"},
    {"lang/Boolean", "valueOf", "Z"},
    {"lang/Character", "valueOf", "C"},
    {"lang/Double", "valueOf", "D"},
    {"lang/Float", "valueOf", "F"},
    {"lang/StringBuilder lang/Appendable", "<init>", kOfString},
    {"lang/StringBuffer", "<init>", kOfString},
    {"lang/RuntimeException lang/Throwable lang/Exception"},
    {"math/BigInteger", "valueOf", "J"},
    {"math/BigDecimal", "valueOf", "J"},
    {"io/StringWriter io/Writer io/Closeable io/Flushable lang/AutoCloseable"},
    {"io/StringReader io/Reader lang/Readable", "<init>", kOfString},
    {"io/ByteArrayOutputStream io/OutputStream"},
    {"util/Date", "<init>", "J"},
    {"util/Comparator", "naturalOrder"},
});

constexpr auto kRecipes = std::to_array<Recipe>({
    {"io/ByteArrayInputStream io/InputStream", "<init>", "[B"},
    {"io/BufferedReader", "<init>", "Ljava/io/Reader;"},
    {"io/PrintWriter", "<init>", "Ljava/io/Writer;"},
    {"io/PrintStream", "<init>", "Ljava/io/OutputStream;"},
    {"io/DataInputStream io/DataInput", "<init>", "Ljava/io/InputStream;"},
    {"io/DataOutputStream io/DataOutput", "<init>", "Ljava/io/OutputStream;"},
    {"nio/ByteBuffer", "wrap", "[B"},
    {"nio/CharBuffer", "wrap", "[C"},
    {"util/Scanner", "<init>", kOfString},
    {"util/Formatter"},
    {"util/Properties"},
    {"util/BitSet", "valueOf", "[B"},
    {"util/GregorianCalendar util/Calendar", "<init>", "III"},
    {"util/TimeZone", "getTimeZone", kOfString},
    {"util/Iterator", "iterator", "", "util/List"},
    {"util/ListIterator", "listIterator", "", "util/List"},
    {"util/Spliterator", "spliterator", "", "util/List"},
    {"util/stream/Stream", "stream", "", "util/List"},
    {"util/stream/IntStream", "stream", "[I", "util/Arrays"},
    {"util/stream/LongStream", "stream", "[J", "util/Arrays"},
    {"util/stream/DoubleStream", "stream", "[D", "util/Arrays"},
    {"util/Enumeration", "enumeration", "Ljava/util/Collection;", "util/Collections"},
    {"util/AbstractMap$SimpleEntry util/Map$Entry", "<init>",
     "Ljava/lang/Object;Ljava/lang/Object;"},
    {"util/concurrent/CompletableFuture util/concurrent/Future", "completedFuture",
     "Ljava/lang/Object;"},
    {"time/ZoneOffset time/ZoneId", "ofHours", "I"},
    {"time/LocalDate time/temporal/Temporal time/temporal/TemporalAccessor", "ofEpochDay", "J"},
});

constexpr auto kCollections = std::to_array<Recipe>({
    {"util/ArrayList util/List util/SequencedCollection util/Collection lang/Iterable"},
    {"util/LinkedList"},
    {"util/Vector"},
    {"util/Stack"},
    {"util/PriorityQueue"},
    {"util/ArrayDeque util/Queue util/Deque"},
    {"util/HashSet util/Set"},
    {"util/LinkedHashSet util/SequencedSet"},
    {"util/TreeSet util/SortedSet util/NavigableSet"},
    {"util/HashMap util/Map"},
    {"util/LinkedHashMap util/SequencedMap"},
    {"util/Hashtable"},
    {"util/TreeMap util/SortedMap util/NavigableMap"},
    {"util/concurrent/ConcurrentHashMap util/concurrent/ConcurrentMap"},
    {"util/concurrent/LinkedBlockingQueue util/concurrent/BlockingQueue"},
});

constexpr auto kDataPackages = std::to_array<std::string_view>(
    {"java/util", "java/util/regex", "java/util/concurrent/atomic", "java/util/concurrent/locks",
     "java/math", "java/text", "java/time", "java/time/format", "java/nio"});

/// Patterns of fnmatch. They are the differences between the releases in the JDK's lib/ct.sym.
constexpr auto kNewerThanJava8 = std::to_array<const char*>({
    "java/lang/IndexOutOfBoundsException.<init>([IJ])V",
    "java/nio/*Buffer.slice(II)*",
    "java/nio/*Buffer.[gp][eu]t(I[[L]*",
    "java/text/NumberFormat.getCompactNumberInstance(*",
    "java/text/NumberFormat$Field.*FIXL*",
    "java/time/Clock.tickMillis(*",
    "java/time/Duration.truncatedTo(*",
    "java/time/LocalTime.ofInstant(*",
    "java/time/format/DateTimeFormatter.localizedBy(*",
    "java/time/format/DateTimeFormatterBuilder.appendDayPeriodText(*",
    "java/time/format/DateTimeFormatterBuilder.appendGenericZoneText(*",
    "java/util/*SummaryStatistics.<init>(J*",
    "java/util/Collection.toArray(Ljava/util/function/*",
    "java/util/Enumeration.asIterator(*",
    "java/util/NoSuchElementException.<init>(*Throwable;)V",
    "java/util/regex/Matcher.appendReplacement(Ljava/lang/StringBuilder;*",
});

using Recipes = std::map<std::string, classfile::MemberName>;

Recipes by_type(std::span<const Recipe> table) {
  Recipes all;
  for (const Recipe& r : table) {
    const std::string_view result = r.types.substr(0, r.types.find(' '));
    const classfile::MemberName member{
        fmt::format("java/{}", r.owner.empty() ? result : r.owner), std::string(r.method),
        r.method == "<init>" ? fmt::format("({})V", r.parameters)
                             : fmt::format("({})Ljava/{};", r.parameters, result)};
    for (std::size_t at = 0, end = 0; end != std::string_view::npos; at = end + 1) {
      end = r.types.find(' ', at);
      all.emplace(fmt::format("java/{}", r.types.substr(at, end - at)), member);
    }
  }
  return all;
}

std::optional<classfile::MemberName> recipe_in(const Recipes& all, const std::string& type) {
  const auto at = all.find(type);
  return at == all.end() ? std::nullopt : std::optional(at->second);
}

}  // namespace

std::optional<classfile::MemberName> simple_recipe(const std::string& type) {
  static const Recipes all = by_type(kSimpleRecipes);
  return recipe_in(all, type);
}

std::optional<classfile::MemberName> recipe(const std::string& type) {
  static const Recipes all = by_type(kRecipes);
  return recipe_in(all, type);
}

std::string collection_class(const std::string& type) {
  static const Recipes all = by_type(kCollections);
  return recipe_in(all, type).value_or(classfile::MemberName{}).owner;
}

bool is_newer_than_java_8(std::string_view owner, std::string_view name,
                          std::string_view descriptor) {
  if (!owner.starts_with("java/")) return false;
  // Java 8 declares these in Buffer alone, so they yield no buffer of a subclass.
  constexpr auto kOfBuffer = std::to_array<std::string_view>(
      {"position", "limit", "mark", "reset", "clear", "flip", "rewind"});
  if (package_of(owner) == "java/nio" && std::ranges::count(kOfBuffer, name) > 0) return true;
  const std::string member = fmt::format("{}.{}{}", owner, name, descriptor);
  return std::ranges::any_of(kNewerThanJava8, [&](const char* pattern) {
    return fnmatch(pattern, member.c_str(), 0) == 0;
  });
}

bool is_newer_than_java_8(const Producer& producer) {
  return producer.method != nullptr
             ? is_newer_than_java_8(producer.owner->name, producer.method->name,
                                    producer.method->descriptor)
             : is_newer_than_java_8(producer.owner->name, producer.field->name,
                                    producer.field->descriptor);
}

bool is_plain_data(std::string_view type) {
  return type != "java/util/Timer" && std::ranges::count(kDataPackages, package_of(type)) > 0;
}

}  // namespace heapsum::drivers
