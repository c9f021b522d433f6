// SPDX-License-Identifier: Apache-2.0
#include "pom.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <pugixml.hpp>

#include <heapsum/base/read_files.hpp>
#include <heapsum/base/split.hpp>
#include <heapsum/projects/build_sources.hpp>

namespace heapsum::programs {

namespace {

// Maven 4 calls a module a subproject.
constexpr const char* kPomModules =
    "(/project | /project/profiles/profile)/*[self::modules or self::subprojects]/*";
// Plugins have elements of their own for further folders, at any depth.
constexpr const char* kPomSources = "//source | //sourceDirectory | //compileSourceRoot";

/// Maven trims the text, which a comment or a CDATA section may divide.
std::string trimmed_text_of(const pugi::xml_node& element) {
  return without_blanks(pugi::xpath_query("string()").evaluate_string(element));
}

/// Replaces each ${name} that the pom itself defines by a plain value.
std::string with_properties(std::string text, const pugi::xml_node& project) {
  const auto replace = [&](const std::string& name, const std::string& value) {
    const std::string reference = "${" + name + "}";
    for (std::size_t at = 0; (at = text.find(reference, at)) != std::string::npos;
         at += value.size())
      text.replace(at, reference.size(), value);
  };
  constexpr int kLongestChain = 4;  // of properties that name each other
  constexpr std::size_t kLongestPath = 4096;
  for (int n = 0; n < kLongestChain && text.contains("${"); ++n)
    for (const pugi::xpath_node& property : project.select_nodes("properties/*"))
      if (text.size() < kLongestPath)
        replace(property.node().name(), trimmed_text_of(property.node()));
  for (const char* here : {"basedir", "project.basedir"}) replace(here, ".");
  return text;
}

std::vector<std::string> paths_in(const pugi::xml_document& pom, const char* xpath) {
  pugi::xpath_node_set elements = pom.select_nodes(xpath);
  elements.sort();
  std::vector<std::string> all;
  for (const pugi::xpath_node& element : elements) {
    std::string path = with_properties(trimmed_text_of(element.node()), pom.document_element());
    std::ranges::replace(path, '\\', '/');
    if (!path.empty()) all.push_back(std::move(path));
  }
  return all;
}

}  // namespace

Pom pom_in(const std::filesystem::path& folder) {
  const std::filesystem::path file = (folder / kPom).lexically_normal();
  if (std::error_code missing; !std::filesystem::exists(file, missing)) return {};
  note_read(file);
  pugi::xml_document document;
  const pugi::xml_parse_result parsed = document.load_file(file.c_str());
  Pom pom{paths_in(document, kPomModules), paths_in(document, kPomSources)};
  const auto add_gap = [&](std::string_view why) {
    pom.gaps.push_back({kPom, fmt::format("{} cannot be read, so modules may be missing: {}",
                                          file.string(), why)});
  };
  if (!parsed)
    add_gap(fmt::format("{} at byte {}", parsed.description(), parsed.offset));
  else if (document.child("project").empty())
    add_gap("its root element is not <project>");
  for (const std::string& name : pom.modules)
    if (name.contains("${")) add_gap(fmt::format("it does not define the property in {}", name));
  return pom;
}

}  // namespace heapsum::programs
