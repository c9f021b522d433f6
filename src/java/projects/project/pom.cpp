// SPDX-License-Identifier: Apache-2.0
#include "pom.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <ranges>
#include <set>

#include <fmt/format.h>
#include <pugixml.hpp>

#include <heapsum/base/read_files.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/base/split.hpp>
#include <heapsum/projects/build_sources.hpp>

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

// Maven 4 calls a module a subproject.
constexpr const char* kPomModules =
    "(/project | /project/profiles/profile)/*[self::modules or self::subprojects]/*";
constexpr const char* kSourcesOfMaven4 =
    "(/project | /project/profiles/profile)/build/sources/source"
    "[not(scope) or normalize-space(scope) = 'main'][not(normalize-space(lang) = 'resources')]"
    "[not(normalize-space(enabled) = 'false')]";
constexpr const char* kAddedFolders =
    "//plugin[normalize-space(artifactId) = 'build-helper-maven-plugin']//sources/source"
    "[not(ancestor::execution[contains(goals, 'test')])] | //compileSourceRoot";
// Other plugins have such elements too, and <source> is also the release of the language.
constexpr const char* kPossibleFolders = "//source[not(*)] | //sourceDirectory[not(parent::build)]";

/// Maven trims the text, which a comment or a CDATA section may divide.
std::string trimmed_text_of(const pugi::xml_node& element) {
  if (element.empty()) return {};
  return without_blanks(pugi::xpath_query("string()").evaluate_string(element));
}

struct PomFile {
  explicit PomFile(const fs::path& name) : file(name.lexically_normal()) {
    note_read(file);
    parsed = document.load_file(file.c_str());
  }

  [[nodiscard]] pugi::xml_node project() const { return document.child("project"); }
  [[nodiscard]] std::string value(const char* path) const {
    return trimmed_text_of(project().first_element_by_path(path));
  }
  [[nodiscard]] pugi::xpath_node_set elements(const char* xpath) const {
    pugi::xpath_node_set all = document.select_nodes(xpath);
    all.sort();
    return all;
  }
  /// Returns an empty string if it can be read.
  [[nodiscard]] std::string fault() const {
    if (!parsed) return fmt::format("{} at byte {}", parsed.description(), parsed.offset);
    return project().empty() ? "its root element is not <project>" : "";
  }

  fs::path file;
  pugi::xml_document document{};
  pugi::xml_parse_result parsed{};
};

fs::path pom_at(const fs::path& file_or_folder) {
  std::error_code missing;
  return fs::is_regular_file(file_or_folder, missing) ? file_or_folder : file_or_folder / kPom;
}

fs::path folder_of_pom(const fs::path& file) {
  const fs::path folder = file.lexically_normal().parent_path();
  return folder.empty() ? "." : folder;
}

class PomReader {
 public:
  explicit PomReader(fs::path folder) : folder_(std::move(folder)) {
    lineage_.emplace_back(folder_ / kPom);
    for (std::set<fs::path> seen; seen.insert(absolute_path(lineage_.back().file)).second;)
      if (!add_parent()) break;
    define_properties();
  }

  Declared read() && {
    const PomFile& own = lineage_.front();
    const std::string name = own.value("artifactId");
    all_.may_be_template =
        !own.fault().empty() || with_properties(name).find_first_of("$@{%") != std::string::npos;
    if (!own.fault().empty()) add_gap(own.fault());
    add_modules();
    if (own.value("packaging") == "pom") all_.may_have_other_folders = false;
    add_source_folders();
    return std::move(all_);
  }

 private:
  /// Returns false if the last pom has no parent, or one that only a repository has.
  bool add_parent() {
    const PomFile& child = lineage_.back();
    const pugi::xml_node parent = child.project().child("parent");
    if (parent.empty()) return false;
    const std::string place =
        parent.child("relativePath").empty() ? ".." : child.value("parent/relativePath");
    const fs::path file = pom_at(child.file.parent_path() / place);
    if (std::error_code missing; !place.empty() && fs::exists(file, missing)) {
      const PomFile& found = lineage_.emplace_back(file);
      const std::string wanted = child.value("parent/artifactId"), name = found.value("artifactId");
      if (found.fault().empty() && (wanted.empty() || name.empty() || name == wanted)) return true;
      lineage_.pop_back();
    }
    all_.may_have_other_folders = true;
    return false;
  }

  /// The first definition of a name counts.
  void define_properties() {
    const PomFile& own = lineage_.front();
    const auto folder_of = [&](const PomFile& pom) {
      return absolute_path(pom.file).parent_path().lexically_relative(absolute_path(folder_));
    };
    properties_ = {{"basedir", "."}, {"project.basedir", "."}};
    if (lineage_.size() > 1) properties_.emplace("project.parent.basedir", folder_of(lineage_[1]));
    for (const char* name :
         {"maven.multiModuleProjectDirectory", "session.rootDirectory", "project.rootDirectory"})
      properties_.emplace(name, folder_of(lineage_.back()));
    for (const std::string part : {"artifactId", "groupId", "version", "name"})
      for (const auto& [name, path] : {std::pair("project." + part, part),
                                       std::pair("project.parent." + part, "parent/" + part)})
        if (std::string value = own.value(path.c_str()); !value.empty())
          properties_.emplace(name, std::move(value));
    for (const PomFile& pom : lineage_) {
      for (const pugi::xml_node& property : pom.project().child("properties").children() |
                                                std::ranges::to<std::vector>() |
                                                std::views::reverse)
        properties_.emplace(property.name(), trimmed_text_of(property));
      for (const std::string part : {"directory", "sourceDirectory"})
        if (std::string value = pom.value(("build/" + part).c_str()); !value.empty())
          properties_.emplace("project.build." + part, std::move(value));
    }
    properties_.insert({{"project.build.directory", "target"},
                        {"project.build.sourceDirectory", "src/main/java"},
                        {"project.groupId", "${project.parent.groupId}"},
                        {"project.version", "${project.parent.version}"}});
  }

  /// Replaces each ${name} that the poms define.
  [[nodiscard]] std::string with_properties(std::string text) const {
    constexpr int kMostReplacements = 64;  // properties may name each other in a cycle
    std::size_t at = 0;
    for (int n = 0; n < kMostReplacements && (at = text.find("${", at)) != std::string::npos; ++n) {
      const std::size_t end = std::min(text.find('}', at), text.size());
      const auto property = properties_.find(text.substr(at + 2, end - at - 2));
      if (property == properties_.end()) break;
      text.replace(at, end + 1 - at, property->second);
    }
    std::ranges::replace(text, '\\', '/');
    return text;
  }

  void add_gap(std::string_view why) {
    all_.gaps.push_back({kPom, fmt::format("{} cannot be read, so modules may be missing: {}",
                                           lineage_.front().file.string(), why)});
  }

  /// Adds a gap if the setting does not resolve.
  std::optional<std::string> resolved(const std::string& setting) {
    std::string path = with_properties(setting);
    if (path.contains("${")) add_gap(fmt::format("it does not define the property in {}", path));
    return path.empty() || path.contains("${") ? std::nullopt : std::optional(std::move(path));
  }

  void add_modules() {
    const PomFile& own = lineage_.front();
    for (const pugi::xpath_node& element : own.elements(kPomModules))
      if (const auto name = resolved(trimmed_text_of(element.node())))
        all_.modules.push_back(folder_of_pom(pom_at(folder_ / *name)));
  }

  void add_source_folders() {
    const auto add = [&](const std::optional<std::string>& name) {
      if (name && may_be_main_code(*name)) all_.source_folders.push_back(folder_ / *name);
    };
    // Nothing is compiled in a parent, and its settings may use properties that only its modules define.
    const bool is_compiled = lineage_.front().value("packaging") != "pom";
    const auto setting = [&](const std::string& text) {
      return is_compiled ? resolved(text) : with_properties(text);
    };
    // The main folder counts whatever its name is.
    if (const auto main = setting("${project.build.sourceDirectory}");
        main && !fs::path(*main).lexically_normal().string().starts_with("target/"))
      all_.source_folders.push_back(folder_ / *main);
    for (const PomFile& pom : lineage_) {
      for (const pugi::xpath_node& source : pom.elements(kSourcesOfMaven4)) {
        const std::string folder = trimmed_text_of(source.node().child("directory"));
        const std::string module = trimmed_text_of(source.node().child("module"));
        add(setting(folder.empty() ? fmt::format("src/{}/main/java", module) : folder));
      }
      for (const pugi::xpath_node& element : pom.elements(kAddedFolders))
        add(setting(trimmed_text_of(element.node())));
    }
    for (const pugi::xpath_node& element : lineage_.front().elements(kPossibleFolders))
      if (const std::string text = trimmed_text_of(element.node()); !text.empty())
        add(with_properties(text));
  }

  const fs::path folder_;
  std::deque<PomFile> lineage_{};  // the pom, and then its ancestors
  std::map<std::string, std::string> properties_{};
  Declared all_{};
};

}  // namespace

Declared declared_by_pom(const fs::path& folder) {
  if (std::error_code missing; !fs::exists(folder / kPom, missing)) return {};
  return PomReader(folder).read();
}

}  // namespace heapsum::programs
