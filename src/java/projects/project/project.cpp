// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/project.hpp>

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/programs/deadline.hpp>
#include <heapsum/projects/patterns.hpp>
#include <heapsum/projects/selection.hpp>

#include "catalog.hpp"
#include "contracts/contracts.hpp"
#include "entries.hpp"
#include "layout.hpp"
#include "left_out_subtypes.hpp"
#include "sources/sketch.hpp"
#include "subject.hpp"
#include "subjects.hpp"

namespace heapsum::programs {

namespace {

/// Every class beside an entry may be an input, and is lowered with it if its supertype is. More would make each program huge.
constexpr std::size_t kMostBeside = 200;

/// The classes of one source file.
struct Home {
  CatalogFile file;
  const Unit* unit;
};

Failure<std::string> no_class_in(const Wanted& wanted, const std::string& name) {
  return {fmt::format("heapsum: error: {}: {} has no class '{}'\n",
                      wanted.entry.empty() ? "--class" : "--entry", wanted.program, name)};
}

/// The entry is "p.C.m", and stands for any overload.
bool is_selected(const Selection& selection, const LeftOut& method) {
  const std::size_t dot = method.entry.rfind('.');
  return selection.has(method.entry.substr(0, dot), method.entry.substr(dot + 1));
}

/// The selection may have a method of the code that is missing.
bool may_be_in(const Gap& gap, const Selection& selection, const Wanted& wanted) {
  return gap.unbuilt_source.empty()
             ? selection.has(gap.of_class, "")
             : selection.may_have(gap.of_class,
                                  sketch_of(gap.unbuilt_source, wanted.encoding).words);
}

bool has_line(const classfile::Method& m, std::uint32_t line) {
  return m.code && std::ranges::any_of(m.code->line_numbers, [&](const classfile::LineNumber& n) {
           return n.line == line;
         });
}

}  // namespace

struct Project::Content {
  explicit Content(Wanted given) : wanted(std::move(given)), selection(wanted) {}

  std::string open_single(const std::string& of_class);
  std::string open_many(const std::string& of_class);
  Result<const Unit*, std::string> unit_with_contracts(const CatalogFile& file);
  std::string join_subtypes();
  std::string choose(const std::string& of_class);
  [[nodiscard]] std::string check_patterns(std::vector<std::string> named,
                                           const std::vector<Gap>& gaps) const;

  [[nodiscard]] const Home* home_of(const std::string& name) const {
    const auto at = homes_by_class.find(name);
    return at == homes_by_class.end() ? nullptr : at->second;
  }
  [[nodiscard]] bool has_own_contracts(const std::string& name) const {
    const Home* home = home_of(name);
    if (home == nullptr || !home->file.is_named) return false;
    const auto text = read_text_file(home->file.source, TextKind::java, wanted.encoding);
    return text && jml::has_contracts(text.value());
  }
  [[nodiscard]] const Unit& unit_of(const std::string& name) const {
    const Home* home = home_of(name);
    return home != nullptr ? *home->unit : units.front();
  }
  /// A subject for the classes of one file. It has no facts yet, so it is cheap.
  [[nodiscard]] std::unique_ptr<JavaSubject> of_file(const std::string& name) const {
    const Home* home = is_single ? nullptr : home_of(name);
    const Unit& unit = unit_of(name);
    const bool is_plain = home != nullptr && (unit.base == base || home_of(unit.first) != home);
    return unit.base->sibling(name, is_plain            ? home->file.classes
                                    : unit.base == base ? unit.classes
                                                        : unit.base->beside());
  }
  /// Returns the classes that are offered as inputs of a class's methods.
  [[nodiscard]] std::vector<std::string> inputs_of(const std::string& name) const {
    const Unit& unit = unit_of(name);
    if (is_single || unit.classes.size() <= kMostBeside) return unit.classes;
    return home_of(name) != nullptr ? home_of(name)->file.classes : std::vector<std::string>();
  }
  [[nodiscard]] Entries selected(Entries all) const {
    std::erase_if(all.methods, [&](const Entry& e) { return !selection.has(e.owner, e.method); });
    std::erase_if(all.left_out, [&](const LeftOut& m) { return !is_selected(selection, m); });
    return all;
  }

  Wanted wanted;
  Selection selection;
  bool is_single = false, is_one_class = false;
  std::shared_ptr<JavaSubject> base;
  std::string root;
  std::deque<Unit> units;
  std::deque<Home> homes;
  std::map<std::string, const Home*> homes_by_class;
  std::multimap<std::string, const Home*> homes_by_file_name;
  std::vector<std::string> classes, files;
  std::vector<LeftOut> unreadable;
  std::shared_ptr<SubjectPool> pool;
  std::optional<LeftOutSubtypes> left_out_subtypes;  // only of a large project
};

/// Warns of each --exclude that matches nothing, and returns the error for such an --include.
std::string Project::Content::check_patterns(std::vector<std::string> named,
                                             const std::vector<Gap>& gaps) const {
  if (selection.is_all()) return {};
  std::vector<std::string> all = base->beside();
  all.insert(all.end(), named.begin(), named.end());
  std::vector<std::string> exclusions = java_options(wanted).exclude;
  std::erase_if(exclusions, [&](const std::string& pattern) {
    const Selection one = Selection::of_pattern(pattern);
    return std::ranges::any_of(gaps, [&](const Gap& gap) { return may_be_in(gap, one, wanted); });
  });
  if (!wanted.is_ours)
    fmt::print(stderr, "{}", unmatched_exclusions(exclusions, {{base->classes(), std::move(all)}}));
  return unmatched_inclusion(
      java_options(wanted).include, {base->classes(), std::move(named)}, [&](const Selection& one) {
        return std::ranges::any_of(gaps,
                                   [&](const Gap& gap) { return may_be_in(gap, one, wanted); });
      });
}

std::string Project::Content::open_single(const std::string& of_class) {
  is_single = true;
  auto scratch = cage::Scratch::make();
  if (!scratch) return fmt::format("heapsum: error: {}\n", scratch.error());
  const auto found = find_subject(wanted, scratch.value().path());
  if (!found) return found.error();
  unreadable = found.value().subtypes.refused;
  std::erase_if(unreadable, [&](const LeftOut& c) { return !selection.may_have(c.entry, {}); });
  java_options(wanted).class_path =
      joined_path({joined_path(resources_around(wanted.program)), java_options(wanted).class_path});
  auto opened = JavaSubject::open(wanted, found.value(), std::move(scratch).value());
  if (!opened) return opened.error();
  base = std::move(opened).value();
  is_one_class = !of_class.empty();
  if (is_one_class && !base->turn_to(of_class)) return no_class_in(wanted, of_class).error;
  const Unit& unit = units.emplace_back(Unit{base, base->name(), base->beside()});
  const classfile::ClassFile& own = *file_of(base->classes(), base->name());
  CatalogFile file{.name = base->name(), .shown = std::string(own.source_file.value_or(""))};
  const Home& home = homes.emplace_back(Home{std::move(file), &unit});
  std::set<std::string> all(unit.classes.begin(), unit.classes.end());
  if (is_named_alone(wanted, base->name())) all.clear();
  all.insert(base->name());
  for (const classfile::InnerClass& nested : own.inner_classes)
    if (nested.inner.starts_with(base->name() + "$")) all.emplace(nested.inner);
  std::vector<std::string> named;
  for (const std::string& name : all) {
    const classfile::ClassFile* other = file_of(base->classes(), name);
    if (other == nullptr) continue;
    homes_by_class.emplace(name, &home);
    if (other->source_file != own.source_file) continue;
    named.push_back(name);
    if (selection.has(*other)) classes.push_back(name);
  }
  files = {base->name()};
  return check_patterns(std::move(named), {});
}

/// A source with contracts is woven and compiled by itself, as if the user had named it alone. Null: it has none.
Result<const Unit*, std::string> Project::Content::unit_with_contracts(const CatalogFile& file) {
  const Unit* none = nullptr;
  if (!java_options(wanted).jml || wanted.contracts == Contracts::ignored || file.source.empty())
    return none;
  const auto text = read_text_file(file.source, TextKind::java, wanted.encoding);
  if (!text) {
    if (const auto bytes = read_file(file.source); !bytes || jml::has_contracts(bytes.value()))
      unreadable.push_back({classfile::java_name(file.name),
                            fmt::format("the JML of {} cannot be read{}", file.shown,
                                        bytes ? "; name its encoding with --encoding" : "")});
    return none;
  }
  if (!jml::has_contracts(text.value())) return none;
  Wanted alone = wanted;
  alone.program = file.source;
  java_options(alone).class_path = base->place().class_path;
  cage::Scratch scratch = cage::temporary_folder();
  auto found = find_subject(alone, scratch.path());
  if (!found) return Failure{found.error()};
  Subject subject = std::move(found).value();
  std::ranges::copy(subject.subtypes.refused, std::back_inserter(unreadable));
  for (const std::string& name : subject.subtypes.classes)
    if (subject.contracted && has_own_contracts(name))
      subject.contracted->checked_elsewhere.push_back(name);
  auto opened = JavaSubject::open(alone, subject, std::move(scratch));
  if (!opened) return Failure{opened.error()};
  const std::shared_ptr<JavaSubject> woven = std::move(opened).value();
  std::vector<std::string> inputs = woven->beside();
  if (const Unit& plain = unit_of(file.name); plain.classes.size() <= kMostBeside)
    for (const std::string& name : plain.classes)
      if (std::ranges::count(inputs, name) == 0) inputs.push_back(name);
  const Unit* unit = &units.emplace_back(Unit{woven, woven->name(), std::move(inputs)});
  return unit;
}

/// A file without JML goes into the unit of a woven supertype, since the methods that it inherits have their contracts there.
std::string Project::Content::join_subtypes() {
  std::map<std::string, const Unit*> woven;
  for (const auto& [name, home] : homes_by_class)
    if (home->unit->base != base) woven.emplace(name, home->unit);
  if (woven.empty()) return {};
  classfile::Hierarchy hierarchy(base->classes(),
                                 [](std::string_view) { return std::optional<std::string>(); });
  const auto unit_of_supertype = [&](const Home& home) -> const Unit* {
    for (const std::string& name : home.file.classes)
      for (const classfile::Klass* above : hierarchy.above_of(name))
        if (const auto at = woven.find(above->name);
            at != woven.end() && std::ranges::count(at->second->classes, name) > 0)
          return at->second;
    return nullptr;
  };
  for (Home& home : homes) {
    const Unit* inherited = home.unit->base == base ? unit_of_supertype(home) : nullptr;
    if (inherited == nullptr) continue;
    if (!has_own_contracts(home.file.name)) {
      home.unit = inherited;
      continue;
    }
    const auto own = unit_with_contracts(home.file);
    if (!own) return own.error();
    if (own.value() != nullptr) home.unit = own.value();
  }
  return {};
}

std::string Project::Content::open_many(const std::string& of_class) {
  auto listed = catalog_of(wanted);
  if (!listed) return listed.error();
  Catalog catalog = std::move(listed).value();
  base = catalog.subject;
  root = catalog.root;
  unreadable = std::move(catalog.unreadable);
  std::vector<Gap> missing = catalog.gaps;
  for (const LeftOut& c : unreadable) missing.push_back({c.entry, c.why});
  std::erase_if(unreadable, [&](const LeftOut& c) { return !selection.has(c.entry, ""); });
  for (const Gap& gap : catalog.gaps)
    if (gap.unbuilt_source.empty() || may_be_in(gap, selection, wanted))
      unreadable.push_back({classfile::java_name(gap.of_class), gap.why});
  const bool is_small = base->beside().size() <= kMostBeside;
  if (!is_small) left_out_subtypes.emplace(base->classes(), base->beside());
  std::map<std::string, Unit*> by_package;
  std::vector<Home*> chosen;
  std::vector<std::string> named;
  for (auto& [key, file] : catalog.files) {
    const std::filesystem::path path(key);
    Unit*& unit = by_package[is_small ? "" : path.parent_path().string()];
    if (unit == nullptr) unit = &units.emplace_back(Unit{base, file.name, {}});
    unit->classes.insert(unit->classes.end(), file.classes.begin(), file.classes.end());
    Home& home = homes.emplace_back(Home{std::move(file), unit});
    homes_by_file_name.emplace(path.filename().string(), &home);
    const std::size_t before = classes.size();
    for (const std::string& name : home.file.classes) {
      homes_by_class.emplace(name, &home);
      if (!home.file.is_named) continue;
      named.push_back(name);
      if (selection.has(*file_of(base->classes(), name))) classes.push_back(name);
    }
    if (classes.size() > before) chosen.push_back(&home);
  }
  if (std::string wrong = check_patterns(std::move(named), missing); !wrong.empty()) return wrong;
  for (Home* home : chosen) {
    files.push_back(home->file.name);
    const auto own = unit_with_contracts(home->file);
    if (!own) return own.error();
    if (own.value() != nullptr) home->unit = own.value();
  }
  if (std::string wrong = join_subtypes(); !wrong.empty()) return wrong;
  std::ranges::sort(classes);
  std::ranges::sort(files);
  return choose(of_class);
}

/// Keeps the one class that --class or --entry names.
std::string Project::Content::choose(const std::string& of_class) {
  if (of_class.empty() && wanted.entry.empty()) return {};
  const std::size_t dot = wanted.entry.rfind('.', wanted.entry.find('('));
  if (of_class.empty() && dot == std::string::npos)
    return fmt::format("heapsum: error: --entry: {} has several classes\n  hint: --entry C.{}\n",
                       wanted.program, wanted.entry);
  const std::string name = of_class.empty() ? wanted.entry.substr(0, dot) : of_class;
  const auto found = base->sibling("", classes);
  if (!found->turn_to(name) || home_of(found->name()) == nullptr)
    return no_class_in(wanted, name).error;
  is_one_class = true;
  files = classes = {found->name()};
  if (of_class.empty()) wanted.entry.erase(0, dot + 1);
  return {};
}

Result<std::shared_ptr<Project>, std::string> Project::open(const Wanted& wanted,
                                                            const std::string& of_class,
                                                            double timeout_seconds) {
  const auto asked = std::chrono::steady_clock::now();
  auto whole = with_class_path_file(wanted);
  if (!whole) return Failure{whole.error()};
  auto content = std::make_unique<Content>(std::move(whole).value());
  std::string wrong =
      is_project(wanted) ? content->open_many(of_class) : content->open_single(of_class);
  if (!wrong.empty()) return Failure{std::move(wrong)};
  if (content->classes.empty() && !content->selection.is_all())
    return Failure{fmt::format("heapsum: error: --include and --exclude leave no method of {}\n",
                               wanted.program)};
  content->pool = std::make_shared<SubjectPool>(
      deadline_after(timeout_seconds, counted_from(timeout_seconds, asked)));
  return std::shared_ptr<Project>(new Project(std::move(content)));
}

Project::Project(std::unique_ptr<Content> content) : content_(std::move(content)) {}
Project::~Project() = default;

bool Project::is_single() const { return content_->is_single; }
const Wanted& Project::wanted() const { return content_->wanted; }
const std::vector<LeftOut>& Project::unreadable() const { return content_->unreadable; }
const std::vector<std::string>& Project::classes() const { return content_->classes; }
const std::vector<std::string>& Project::files() const { return content_->files; }
const std::string& Project::root() const { return content_->root; }
const JavaPlace& Project::place() const { return content_->base->place(); }
classfile::ClassPath& Project::class_path() const { return content_->base->classes(); }

std::vector<std::string> Project::all_classes() const {
  std::vector<std::string> all;
  for (const auto& [name, home] : content_->homes_by_class) all.push_back(name);
  return all;
}

bool Project::has(const std::string& internal_name) const {
  return content_->home_of(internal_name) != nullptr;
}

const JavaPlace& Project::place_of(const std::string& internal_name) const {
  return content_->unit_of(internal_name).base->place();
}

Entries Project::declared(const std::string& file) const {
  const Content& c = *content_;
  if (!c.wanted.entry.empty()) return {{{file, c.wanted.entry}}};
  Entries all;
  const auto java = c.of_file(file);
  if (!java_options(c.wanted).all_classes || c.is_one_class) add_declared(*java, all);
  // A class without methods of its own stands for the classes inside it.
  if (!c.is_one_class && all.methods.empty() && all.left_out.empty())
    add_declared_of_file(*java, all);
  // Its tests call what it inherits. A verdict on its constructors alone would mislead.
  if (all.methods.empty() && all.left_out.empty() && !java_options(c.wanted).all_classes &&
      c.wanted.purpose == Purpose::judge)
    add_constructors_of_heir(*java, all);
  return c.selected(std::move(all));
}

Entries Project::entries(const std::string& file) const {
  const Content& c = *content_;
  Entries all = declared(file);
  if (!java_options(c.wanted).all_classes) return all;
  if (!c.wanted.entry.empty()) {
    // Only lowering resolves the name. It skips all bodies if its deadline has passed.
    const auto named = target(all.methods[0], {{Deadline::value_type{}}});
    if (named) add_hidden(subject(file)->inheriting(*java_of(named.value())), all);
    return all;
  }
  const auto java = subject(file);
  if (!c.is_one_class && !java->is_symbolic_main()) {
    std::vector<JavaSubject::Hidden> hidden = java->hidden_methods();
    std::erase_if(hidden, [&](const auto& m) {
      return !c.is_single && c.home_of(m.owner) != c.home_of(file);
    });
    add_returned(*java, hidden, all);
  }
  // A chosen method counts on the objects of each subclass that the user has not excluded.
  all = c.selected(std::move(all));
  add_inherited(*java, all);
  const auto is_listed_with_its_file = [&](const Entry& e) {
    return java->has_contracts() && !c.is_one_class && &c.unit_of(e.owner) != &c.unit_of(file) &&
           c.selection.is_all() && c.has_own_contracts(e.owner) &&
           is_nameable_outside(*file_of(java->classes(), e.owner));
  };
  std::erase_if(all.methods, [&](const Entry& e) {
    return c.selection.excludes(e.owner, e.method) || is_listed_with_its_file(e);
  });
  std::erase_if(all.left_out, [&](const LeftOut& m) { return c.selection.excludes(m.entry, ""); });
  return all;
}

bool Project::has_all_entries() const {
  const Content& c = *content_;
  return java_options(c.wanted).all_classes && c.wanted.entry.empty() && !c.is_one_class &&
         c.selection.is_all();
}

std::vector<std::string> Project::methods_beyond(
    const std::set<const classfile::Method*>& reached) const {
  std::vector<std::string> all;
  if (!content_->selection.is_all() || (content_->is_one_class && !is_single())) return all;
  for (const std::string& file : files())
    std::ranges::move(content_->of_file(file)->methods_beyond(reached), std::back_inserter(all));
  return all;
}

Result<Target, std::string> Project::target(const Entry& entry, const lower::Demand& demand) const {
  const bool is_named = !content_->wanted.entry.empty();
  auto made =
      subject(entry.owner)
          ->target(entry.method, is_named ? syntax::Unfit::wrong : syntax::Unfit::nothing, demand);
  if (!made || !content_->left_out_subtypes) return made;
  Target target = std::move(made).value();
  target.not_checked.append_range(
      content_->left_out_subtypes->doubts(target, content_->inputs_of(entry.owner)));
  return target;
}

std::shared_ptr<JavaSubject> Project::subject(const std::string& internal_name) const {
  const Unit& unit = content_->unit_of(internal_name);
  std::shared_ptr<JavaSubject> java = content_->pool->lend(unit, internal_name);
  if (!is_single() && unit.classes.size() > kMostBeside)
    java->limit_inputs(content_->inputs_of(internal_name));
  return java;
}

std::string Project::source_of(const std::string& internal_name) const {
  const Home* home = content_->home_of(internal_name);
  if (home == nullptr) return {};
  if (!is_single()) return home->file.shown;
  const classfile::ClassFile& file = *file_of(class_path(), internal_name);
  const std::string name(file.source_file.value_or(""));
  if (is_java_file(wanted().program, name)) return wanted().program;
  return (std::filesystem::path(internal_name).parent_path() / name).string();
}

std::string Project::source_of(const Target& target, const std::string& file,
                               std::uint32_t line) const {
  const Home* own = content_->home_of(java_of(target)->entry_declared_in);
  const auto [begin, end] = content_->homes_by_file_name.equal_range(file);
  if (begin != end && std::next(begin) == end && begin->second == own) return own->file.shown;
  // Several packages, and the JDK, may have a file of this name: it is the one whose code at that line was lowered.
  const auto has_code = [&](const Home* home) {
    return std::ranges::any_of(home->file.classes, [&](const std::string& name) {
      return std::ranges::any_of(file_of(class_path(), name)->methods, [&](const auto& m) {
        return java_of(target)->reached.contains(&m) && has_line(m, line);
      });
    });
  };
  const Home* best = nullptr;
  int most = 0;
  for (auto at = begin; at != end; ++at)
    if (const int rank = (has_code(at->second) ? 2 : 0) + (at->second == own ? 1 : 0);
        rank > most) {
      best = at->second;
      most = rank;
    }
  return best != nullptr ? best->file.shown : file;
}

}  // namespace heapsum::programs
