// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/output_kinds.hpp>

#include <sstream>
#include <string>

#include <heapsum/base/text_file.hpp>

namespace heapsum::cli {

namespace {

using Replaces = OutputKind::Replaces;

/// A baseline need not be valid, since writing it again is the remedy for a merge conflict.
bool is_baseline_text(std::string_view bytes) {
  const auto text = decode_text("", std::string(bytes), TextKind::json, "");
  if (!text) return false;
  const std::size_t first = text.value().find_first_not_of(" \t\n");
  return first != std::string::npos && text.value()[first] == '{' &&
         text.value().contains("\"heapsum_baseline\"");
}

bool is_certificate_text(std::string_view bytes) {
  return bytes.starts_with("; heapsum certificate");
}

/// Lowering writes no comment at the top, and gives each entry the limits of Java.
bool is_lowered_text(std::string_view bytes) {
  return bytes.starts_with("((") && bytes.contains(":independent-iterations") &&
         bytes.contains(":stack");
}

/// The name of a method or class comes first, and nothing but comments follows. A specification file declares its class.
bool is_contract_text(std::string_view bytes) {
  std::istringstream lines{std::string(bytes)};
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty() && line != "\r" && !line.starts_with("//")) return false;
  }
  return bytes.starts_with("// ");
}

bool is_disagreement_text(std::string_view bytes) {
  return bytes.contains("\n; To repeat the disagreement: heapsum diff");
}

}  // namespace

OutputKind baseline_output() { return {"a baseline", Replaces::nothing_else, is_baseline_text}; }

OutputKind certificate_output() {
  return {"a certificate", Replaces::nothing_else, is_certificate_text};
}

OutputKind lowered_output() {
  return {"a lowered program", Replaces::all_but_code, is_lowered_text};
}

OutputKind contract_output() { return {"a contract", Replaces::all_but_code, is_contract_text}; }

OutputKind disagreement_output() {
  return {"a random program", Replaces::all_but_code, is_disagreement_text};
}

}  // namespace heapsum::cli
