// SPDX-License-Identifier: Apache-2.0
#include "loggers.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>

namespace heapsum::lower {

namespace {

struct LoggingLibrary {
  std::string_view factory, logger;
  std::string_view base{};  // declares the logger's methods, and reads the configuration
};

constexpr auto kLoggingLibraries = std::to_array<LoggingLibrary>(
    {{"org/slf4j/LoggerFactory", "org/slf4j/helpers/NOPLogger"},
     {"org/apache/commons/logging/LogFactory", "org/apache/commons/logging/impl/NoOpLog"},
     {"org/apache/logging/log4j/LogManager", "org/apache/logging/log4j/simple/SimpleLogger",
      "org/apache/logging/log4j/spi/AbstractLogger"}});

constexpr auto kLoggerFactories =
    std::to_array<std::string_view>({"getLogger", "getLog", "getRootLogger", "getFormatterLogger"});
constexpr auto kLoggingMethods = std::to_array<std::string_view>(
    {"trace", "debug", "info", "warn", "error", "fatal", "log", "printf", "catching"});

std::string unsupported_call(const MethodPlace& place) {
  return fmt::format(R"((unsupported "a call of {}.{}"))", classfile::java_name(place.owner->name),
                     place.method->name);
}

std::string new_logger(const LoggingLibrary& library, const classfile::Method& m) {
  if (m.type->parameters.empty()) return fmt::format("(new {{{}}})", library.logger);
  return fmt::format(R"((if (p0 = null) (unsupported "a logger whose name is null") else
    ({{{0}}} @ {{call {0} named (Ljava/lang/Object;)L{0};}} p0)))",
                     library.logger);
}

std::string is_enabled(std::string_view test, Purpose purpose) {
  if (purpose != Purpose::verdict) return "false";
  return fmt::format("({{java/lang/System}} $ {{input java/lang/System logger-{} Z}})", test);
}

/// A logger whose level is enabled runs the suppliers among its arguments.
std::string run_suppliers(const classfile::Method& m, Purpose purpose) {
  std::string all;
  for (std::size_t n = 0; n < m.type->parameters.size(); ++n) {
    const classfile::FieldType& type = m.type->parameters[n];
    if (!type.class_name.ends_with("Supplier")) continue;
    const std::string get = fmt::format(
        "(or ({0} = null) (begin ({0} @ {{call {1} get ()L{2};}}) true))",
        type.is_array() ? fmt::format("(p{} at i)", n) : fmt::format("p{}", n), type.class_name,
        type.class_name.ends_with("MessageSupplier") ? "org/apache/logging/log4j/message/Message"
                                                     : kObject);
    all += type.is_array() ? fmt::format(
                                 "(var int i := 0 in (while ((p{0} != null) and (i < (p{0} $ "
                                 "length))) (begin {1} (i := (i + 1)))))",
                                 n, get)
                           : get;
  }
  if (all.empty()) return "true";
  const std::string test = fmt::format("is{:c}{}Enabled", m.name[0] - 'a' + 'A', m.name.substr(1));
  return fmt::format("(if {} (begin {} true) else true)", is_enabled(test, purpose), all);
}

std::optional<std::string> of_logger(const LoggingLibrary& library, const MethodPlace& place,
                                     Purpose purpose) {
  const classfile::Method& m = *place.method;
  if (m.name.starts_with("is") && m.name.ends_with("Enabled") && m.name != "isEnabled")
    return is_enabled(m.name, purpose);
  if (m.name == "getName") return unsupported_call(place);
  if (library.base.empty()) return {};
  const bool logs = !m.type->returns && std::ranges::count(kLoggingMethods, m.name) > 0;
  return logs ? run_suppliers(m, purpose) : unsupported_call(place);
}

}  // namespace

std::optional<std::string> logger_model(const MethodPlace& place, Purpose purpose) {
  const std::string& owner = place.owner->name;
  const classfile::Method& m = *place.method;
  if (!m.code) return {};
  for (const LoggingLibrary& library : kLoggingLibraries) {
    if (m.name == "<clinit>" && (owner == library.factory || owner == library.base)) return "true";
    if (owner == library.logger || owner == library.base) return of_logger(library, place, purpose);
    if (owner == library.factory)
      return std::ranges::count(kLoggerFactories, m.name) > 0 ? new_logger(library, m)
                                                              : unsupported_call(place);
  }
  return {};
}

}  // namespace heapsum::lower
