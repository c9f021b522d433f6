// SPDX-License-Identifier: Apache-2.0
#include "gradle.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include <heapsum/projects/build_sources.hpp>

#include "gradle_script.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

constexpr std::array kSettingsScripts{"settings.gradle", "settings.gradle.kts"};
constexpr std::array kBuildScripts{"build.gradle", "build.gradle.kts"};

using Words = std::initializer_list<std::string_view>;

bool is_one_of(const ScriptToken& token, Words words) {
  return std::ranges::contains(words, token.text);
}

bool mentions(ScriptTokens tokens, Words words) {
  return std::ranges::any_of(tokens, [&](const ScriptToken& t) { return is_one_of(t, words); });
}

/// Evaluates the expressions for files that consist of literals and the folders of the project and the root.
class FileExpressions {
 public:
  FileExpressions(fs::path project, fs::path root)
      : project_(std::move(project)), root_(std::move(root)) {}

  struct Value {
    std::vector<fs::path> paths{};  // one for each string that resolves
    bool is_whole = true;           // the expression has no other part
  };

  [[nodiscard]] Value evaluated(ScriptTokens tokens) const {
    Value all;
    fs::path base = project_;
    for (const ScriptToken& token : tokens) {
      if (token.kind == ScriptToken::Kind::string) {
        const auto path = path_of(token.text, std::exchange(base, project_));
        if (path) all.paths.push_back(*path);
        all.is_whole &= path.has_value();
      } else if (is_one_of(token, {"rootDir", "settingsDir", "rootProject"})) {
        base = root_;
      } else if (is_one_of(token, {"parentFile", "parent"})) {
        base /= "..";
      } else if (token.kind == ScriptToken::Kind::name &&
                 !is_one_of(token, {"project", "projectDir", "file", "files", "new", "File", "as",
                                    "resolve", "listOf", "setOf", "arrayListOf", "mutableListOf",
                                    "emptyList", "String", "layout", "projectDirectory", "dir"})) {
        all.is_whole = false;
      }
    }
    return all;
  }

 private:
  [[nodiscard]] std::optional<fs::path> path_of(std::string_view text, fs::path base) const {
    for (const std::string_view name :
         {"projectDir", "project.projectDir", "rootDir", "settingsDir", "project.rootDir",
          "rootProject.projectDir", "rootProject.rootDir"})
      for (const std::string& start : {fmt::format("${}/", name), fmt::format("${{{}}}/", name)})
        if (text.starts_with(start)) {
          text.remove_prefix(start.size());
          base = name.starts_with("project") && name.ends_with("projectDir") ? project_ : root_;
        }
    if (text.contains('$')) return {};
    return (base / text).lexically_normal();
  }

  fs::path project_, root_;
};

Gap unresolved_setting(const fs::path& script, const ScriptStatement& statement) {
  return {kGradleBuild,
          fmt::format("{}:{} sets a folder that heapsum cannot resolve, so code may be missing",
                      script.lexically_normal().string(), statement.line)};
}

/// Returns "a/b" for the project ":a:b".
std::string folder_of_project(std::string name) {
  std::ranges::replace(name, ':', '/');
  return name.erase(0, name.find_first_not_of('/'));
}

/// Returns the value that the statement gives to projectDir, if it sets that.
std::optional<ScriptTokens> new_project_folder(ScriptTokens tokens) {
  for (std::size_t n = 0; n + 2 < tokens.size(); ++n)
    if (tokens[n].text == "setProjectDir" ||
        (tokens[n].text == "projectDir" && tokens[n + 1].text == "=" && tokens[n + 2].text != "="))
      return tokens.subspan(n + 1);
  return {};
}

/// Returns the folders that the statement gives to the main source set, as an expression.
std::optional<ScriptTokens> new_source_folders(const ScriptStatement& statement) {
  const auto at = std::ranges::find_if(statement.tokens, [](const ScriptToken& t) {
    return is_one_of(t, {"srcDir", "srcDirs", "setSrcDirs"});
  });
  const ScriptTokens before(statement.tokens.begin(), at), rest(at, statement.tokens.end());
  const auto is_about = [&](Words words) {
    return mentions(statement.context, words) || mentions(before, words);
  };
  // Only the property can be read, as an argument or by an assignment. The brackets of an `if` may come before it.
  const auto count = [](ScriptTokens tokens, std::string_view symbol) {
    return std::ranges::count(tokens, symbol, &ScriptToken::text);
  };
  const auto bracket = std::ranges::find_last(before, ")", &ScriptToken::text);
  const bool is_only_read = !rest.empty() && rest[0].text == "srcDirs" &&
                            (count(before, "(") > count(before, ")") ||
                             count(bracket.empty() ? before : ScriptTokens(bracket), "=") > 0);
  if (is_only_read || rest.size() < 2 || !is_about({"main"}) || is_about({"resources"})) return {};
  if (rest.size() > 3 && rest[1].text == "." && is_one_of(rest[2], {"add", "addAll"}))
    return rest.subspan(3);
  const bool is_set = rest[1].kind != ScriptToken::Kind::symbol ||
                      is_one_of(rest[1], {"=", "(", "<"}) ||
                      (rest.size() > 2 && rest[1].text == "+" && rest[2].text == "=");
  return is_set ? std::optional(rest.subspan(1)) : std::nullopt;
}

/// Generated sources are build output, which heapsum reads as classes.
bool is_build_output(ScriptTokens value) {
  return std::ranges::any_of(
      value, [](const ScriptToken& t) { return t.text.contains("buildDir") || t.text == "tasks"; });
}

/// Returns the script that `apply from: …` or `apply { from … }` names.
std::optional<ScriptTokens> applied_script(const ScriptStatement& statement) {
  const auto from = std::ranges::find(statement.tokens, "from", &ScriptToken::text);
  const ScriptTokens before(statement.tokens.begin(), from);
  // Kotlin has a function of that name for every object.
  const ScriptTokens head = statement.context;
  const bool is_of_other_object = head.size() > 2 && head[head.size() - 2].text == "." &&
                                  !is_one_of(head[head.size() - 3], {"project", "rootProject"});
  const bool is_in_block =
      before.empty() && !head.empty() && head.back().text == "apply" && !is_of_other_object;
  if (from == statement.tokens.end() || (!is_in_block && !mentions(before, {"apply"}))) return {};
  return ScriptTokens(from + 1, statement.tokens.end());
}

bool is_file(const fs::path& path) {
  std::error_code missing;
  return fs::is_regular_file(path, missing);
}

bool is_for_other_projects(const ScriptStatement& statement) {
  const Words heads = {"subprojects", "allprojects", "project", "configure"};
  return mentions(statement.context, heads) ||
         (!statement.tokens.empty() && is_one_of(statement.tokens.front(), heads));
}

/// The script may be absent if the build tests for it, and a statement for other projects need not mean this one.
bool is_found(const FileExpressions::Value& script, const ScriptStatement& applying) {
  return script.is_whole &&
         (is_for_other_projects(applying) || mentions(applying.context, {"exists"}) ||
          mentions(applying.tokens, {"exists"}) || std::ranges::all_of(script.paths, is_file));
}

enum class Statements : std::uint8_t { own, for_other_projects };

void add_source_folders(const fs::path& script, Statements which, const fs::path& folder,
                        const fs::path& root, Declared& into, std::set<fs::path> applying = {}) {
  if (!applying.insert(script.lexically_normal()).second) return;
  for (const ScriptStatement& statement : statements_of_script(script)) {
    const bool is_for_folder = which == Statements::own || is_for_other_projects(statement);
    if (const auto other = applied_script(statement)) {
      const auto applied = FileExpressions(is_for_folder ? folder : root, root).evaluated(*other);
      for (const fs::path& path : applied.paths)
        add_source_folders(path, is_for_folder ? Statements::own : which, folder, root, into,
                           applying);
      if (is_for_folder && !is_found(applied, statement))
        into.gaps.push_back(
            {kGradleBuild,
             fmt::format("{}:{} applies a script that heapsum cannot find, so code may be missing",
                         script.lexically_normal().string(), statement.line)});
    }
    const auto value = new_source_folders(statement);
    if (!value || !is_for_folder) continue;
    const auto [paths, is_whole] = FileExpressions(folder, root).evaluated(*value);
    for (const fs::path& path : paths)
      if (may_be_main_code(path.lexically_relative(folder))) into.source_folders.push_back(path);
    if (!is_whole && which == Statements::own && !is_build_output(*value))
      into.gaps.push_back(unresolved_setting(script, statement));
  }
}

void add_source_folders(const fs::path& folder, const fs::path& root, Declared& into) {
  for (const char* name : kBuildScripts) {
    add_source_folders(folder / name, Statements::own, folder, root, into);
    if (folder != root)
      add_source_folders(root / name, Statements::for_other_projects, folder, root, into);
  }
}

class SettingsReader {
 public:
  SettingsReader(fs::path root, Declared& into) : root_(std::move(root)), into_(into) {}

  void read(const fs::path& settings) && {
    add_script(settings);
    into_.modules.append_range(projects_ | std::views::values);
  }

 private:
  void add_script(const fs::path& script) {
    if (!scripts_.insert(script.lexically_normal()).second) return;
    for (const ScriptStatement& statement : statements_of_script(script)) {
      const auto call = std::ranges::find_if(statement.tokens, [](const ScriptToken& t) {
        return t.kind == ScriptToken::Kind::name && is_one_of(t, {"include", "includeFlat"});
      });
      bool is_resolved = true;
      if (mentions(statement.context, {"beforeProject", "afterProject", "allprojects"}))
        is_resolved = !applied_script(statement) && !new_source_folders(statement);
      else if (const auto value = new_project_folder(statement.tokens))
        is_resolved = move_project(statement, *value);
      else if (const auto other = applied_script(statement))
        is_resolved = apply(*other);
      else if (call != statement.tokens.end())
        is_resolved = include({call, statement.tokens.end()});
      if (!is_resolved) into_.gaps.push_back(unresolved_setting(script, statement));
    }
  }

  // These return whether the statement resolves.

  bool apply(ScriptTokens value) {
    const auto [paths, is_whole] = files_.evaluated(value);
    if (!is_whole || paths.size() != 1 || !is_file(paths.front())) return false;
    add_script(paths.front());
    return true;
  }

  bool include(ScriptTokens call) {
    const bool is_flat = call.front().text == "includeFlat";
    if (mentions(call, {"+"}) || !files_.evaluated(call.subspan(1)).is_whole) {
      include_by_source_folders();
      return !is_flat;
    }
    for (const ScriptToken& name : call)
      if (name.kind == ScriptToken::Kind::string)
        projects_.emplace(
            folder_of_project(name.text),
            (root_ / (is_flat ? ".." : "") / folder_of_project(name.text)).lexically_normal());
    return true;
  }

  /// A computed name may mean any folder below the root. One with the usual layout is found anyway.
  void include_by_source_folders() {
    std::error_code unreadable;
    const auto is_folder = [&](const fs::path& path) { return fs::is_directory(path, unreadable); };
    for (const fs::path& folder : fs::directory_iterator(root_.empty() ? "." : root_, unreadable)) {
      const fs::path project = (root_ / folder.filename()).lexically_normal();
      Declared declared;
      add_source_folders(project, root_, declared);
      if (std::ranges::any_of(declared.source_folders, is_folder))
        projects_.emplace(folder.filename(), project);
    }
  }

  bool move_project(const ScriptStatement& statement, ScriptTokens value) {
    std::vector<ScriptToken> target = statement.context;
    target.append_range(
        ScriptTokens(statement.tokens).first(statement.tokens.size() - value.size()));
    const auto name = std::ranges::find_last(target, ScriptToken::Kind::string, &ScriptToken::kind);
    const auto [paths, is_whole] = files_.evaluated(value);
    if (name.empty() || !is_whole || paths.size() != 1 || mentions(value, {"+"})) return false;
    projects_.insert_or_assign(folder_of_project(name.front().text), paths.front());
    return true;
  }

  const fs::path root_;
  const FileExpressions files_{root_, root_};
  Declared& into_;
  std::map<std::string, fs::path> projects_{};
  std::set<fs::path> scripts_{};
};

}  // namespace

bool has_gradle_file(const fs::path& folder) {
  const auto is_there = [&](const char* name) {
    std::error_code missing;
    return fs::exists(folder / name, missing);
  };
  return std::ranges::any_of(kSettingsScripts, is_there) ||
         std::ranges::any_of(kBuildScripts, is_there);
}

Declared declared_by_gradle(const fs::path& folder, const fs::path& root) {
  Declared all;
  for (const char* name : kSettingsScripts) SettingsReader(folder, all).read(folder / name);
  add_source_folders(folder, root, all);
  return all;
}

}  // namespace heapsum::programs
