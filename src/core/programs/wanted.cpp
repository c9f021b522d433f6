// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/wanted.hpp>

#include <algorithm>
#include <cctype>
#include <filesystem>

#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>

namespace heapsum::programs {
namespace {

/// A class of the class path or the runtime: java.util.TreeMap.
bool is_class_name(const std::string& program) {
  const auto fits = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '_' || c == '$' ||
           static_cast<unsigned char>(c) >= 0x80;
  };
  const std::string simple = program.substr(program.rfind('.') + 1);
  std::error_code missing;
  return std::ranges::all_of(program, fits) && !simple.empty() && simple[0] >= 'A' &&
         simple[0] <= 'Z' && !std::filesystem::exists(program, missing);
}

}  // namespace

bool is_java(const std::string& program) {
  return program.ends_with(".class") || has_extension(program, ".java") || is_class_name(program);
}

}  // namespace heapsum::programs
