// SPDX-License-Identifier: Apache-2.0
// The table of the JDK. A name that ends or begins with * stands for each name with that prefix or suffix.
#include <array>

#include <heapsum/analysis/jdk.hpp>

#include <algorithm>

namespace heapsum::analysis {
namespace {

struct ClassRow {
  std::string_view package, names;
  Flags<JdkClass> columns;
};

constexpr auto class_rows() {
  using enum JdkClass;
  // clang-format off
  return std::to_array<ClassRow>({
      {"java/lang/", "String Integer Long Short Byte Character Boolean", {pooled, plain_value, immutable, inert, looking, closed, described}},
      {"java/lang/", "Float Double",                                     {plain_value, immutable, inert, looking, closed, described}},
      {"java/lang/", "StringBuilder StringBuffer",                       {inert, looking, closed, described}},
      {"java/lang/", "Math StrictMath",                                  {looking, closed, described}},
      {"java/lang/", "Object",                                           {root, looking, described}},
      {"java/lang/", "Enum Record",                                      {root, described}},
      {"java/lang/", "Comparable",                                       {looking, described}},
      {"java/lang/", "CharSequence Iterable Number Runnable Throwable",  {described}},
      {"java/lang/", "Class",                                            {immutable}},
      {"java/",      "*Exception *Error",                                {described}},
      {"java/io/",   "PrintStream",                                      {looking, described}},
      {"java/math/", "BigInteger BigDecimal",                            {immutable}},
      {"java/math/", "*",                                                {closed, described}},
      {"java/nio/",  "charset/Charset",                                  {immutable}},
      {"java/time/", "DayOfWeek Duration Instant LocalDate LocalDateTime LocalTime Month MonthDay OffsetDateTime OffsetTime Period "
                     "Year YearMonth ZonedDateTime ZoneId ZoneOffset ZoneRegion chrono/IsoChronology format/DateTimeFormatter "
                     "format/FormatStyle format/ResolverStyle format/TextStyle temporal/ChronoField temporal/ChronoUnit "
                     "temporal/ValueRange",                              {immutable}},
      {"java/util/", "ArrayList LinkedList Vector Stack ArrayDeque PriorityQueue HashMap LinkedHashMap TreeMap "
                     "HashSet LinkedHashSet TreeSet",                    {collection, described}},
      {"java/util/", "Arrays Collections *Collection *List *Set *Map *Deque *Queue Iterator", {closed, described}},
      {"java/util/", "Objects",                                          {looking, closed, described}},
      {"java/util/", "StringJoiner",                                     {looking, described}},
      {"java/util/", "regex/Pattern",                                    {immutable, closed, described}},
      {"java/util/", "Locale",                                           {immutable}},
      {"java/util/", "Comparator ListIterator *Entry Optional* Random function/* stream/* concurrent/Callable", {described}},
      {"java/util/concurrent/atomic/Atomic", "Integer Long Boolean Reference", {described}},
      {"java/util/logging/",          "Logger",                          {logging, immutable}},
      {"org/slf4j/",                  "Logger LoggerFactory",            {logging, immutable}},
      {"org/apache/commons/logging/", "Log LogFactory",                  {logging, immutable}},
      {"org/apache/logging/log4j/",   "Logger LogManager",               {logging, immutable}},
  });
  // clang-format on
}

std::string_view names_in(JdkMethod column) {
  switch (column) {
    case JdkMethod::reads:
      return "size isEmpty empty get getOrDefault getFirst getLast first last firstKey lastKey "
             "floorKey ceilingKey lowerKey higherKey floor ceiling lower higher contains "
             "containsAll containsKey containsValue indexOf lastIndexOf peek peekFirst peekLast "
             "element elementAt iterator listIterator descendingIterator hasNext next hasPrevious "
             "previous keySet values entrySet getKey getValue subList forEach toArray toString "
             "hashCode equals clone isPresent ifPresent orElse orElseThrow length charAt substring "
             "firstEntry lastEntry floorEntry ceilingEntry lowerEntry higherEntry headMap tailMap "
             "subMap headSet tailSet subSet descendingMap descendingSet descendingKeySet "
             "navigableKeySet firstElement lastElement search";
    case JdkMethod::writes:
      return "<init> add* append* arraycopy clear* compute* delete* fill* getChars* insert* merge* "
             "nextBytes offer* poll* pop* push* put* read* remove* replace* retain* reverse "
             "rotate* set* shuffle* sort* swap* toArray";
    case JdkMethod::likely_changes:
      return "add* put* remove* push* pop* set* clear* offer* poll* append* insert* delete* next* "
             "merge* compute* sort* retain* replace* fill* arraycopy increment* getAnd* flip*";
    case JdkMethod::calls_at_once:
      return "forEach forEachOrdered removeIf compute computeIfAbsent computeIfPresent merge "
             "replaceAll setAll sort ifPresent";
    case JdkMethod::moves_elements: return "<init> add addAll copyOf get iterator of set size";
    case JdkMethod::prints:
      return "toString deepToString valueOf append insert print* format* join";
    case JdkMethod::adds_no_null:
      return "size isEmpty empty get getOrDefault getFirst getLast first last firstKey lastKey "
             "floorKey ceilingKey lowerKey higherKey floor ceiling lower higher contains "
             "containsKey containsValue indexOf lastIndexOf remove removeFirst removeLast removeIf "
             "clear peek peekFirst peekLast poll pollFirst pollLast pop element iterator keySet "
             "values stream forEach sort toArray toString hashCode";
    case JdkMethod::adds_last: return "add addFirst addLast offer offerFirst offerLast push set";
    case JdkMethod::adds_key: return "merge compute computeIfAbsent computeIfPresent";
    case JdkMethod::adds_both: break;
  }
  return "put putIfAbsent";
}

bool fits_pattern(std::string_view word, std::string_view pattern) {
  if (pattern.ends_with('*')) return word.starts_with(pattern.substr(0, pattern.size() - 1));
  return pattern.starts_with('*') ? word.ends_with(pattern.substr(1)) : word == pattern;
}

}  // namespace

bool is_among(std::string_view word, std::string_view words) {
  for (std::size_t from = 0, end = 0; from < words.size(); from = end + 1) {
    end = std::min(words.find(' ', from), words.size());
    if (fits_pattern(word, words.substr(from, end - from))) return true;
  }
  return false;
}

bool is_in(std::string_view name, std::string_view package, std::string_view classes) {
  return name.starts_with(package) && is_among(name.substr(package.size()), classes);
}

bool is_listed(std::string_view name, JdkClass column) {
  static constexpr auto kRows = class_rows();
  // The patterns cover these too, which call `values` of an enum by reflection.
  if (name.starts_with("java/util/Enum")) return false;
  return std::ranges::any_of(kRows, [&](const ClassRow& row) {
    return row.columns.has(column) && is_in(name, row.package, row.names);
  });
}

bool is_listed(std::string_view name, JdkMethod column) { return is_among(name, names_in(column)); }

}  // namespace heapsum::analysis
