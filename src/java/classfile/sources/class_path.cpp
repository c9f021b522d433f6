// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/class_path.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>
#include <heapsum/classfile/archive.hpp>
#include <heapsum/classfile/class_path_entries.hpp>
#include <heapsum/classfile/read.hpp>
#include <heapsum/classfile/runtime_image.hpp>

#include "mapped_file.hpp"
#include "names.hpp"

namespace heapsum::classfile {

namespace {

struct Directory {
  std::string name;
  [[nodiscard]] Search find(std::string_view class_name) const;
};

using Place = std::variant<Directory, Archive, RuntimeImage>;

Failure<Complaint> complaint(const std::string& file, std::string message) {
  return Failure{Complaint{file, std::nullopt, std::move(message)}};
}

bool is_file(const std::string& name) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(name, ignored);
}

bool is_directory(const std::string& name) {
  std::error_code ignored;
  return std::filesystem::is_directory(name, ignored);
}

Search Directory::find(std::string_view class_name) const {
  const std::string file = fmt::format("{}/{}.class", name, class_name);
  if (!is_file(file)) return std::optional<FoundClass>();
  const auto mapped = MappedFile::open(file);
  if (!mapped) return Failure{mapped.error()};
  const Bytes bytes = mapped.value().bytes();
  if (bytes.size() > kLargestClass)
    return complaint(
        file, fmt::format("expected at most {} bytes, found {}", kLargestClass, bytes.size()));
  return std::optional(FoundClass{file, {bytes.begin(), bytes.end()}});
}

template <typename T>
Result<Place, Complaint> as_place(Result<T, Complaint> opened) {
  if (!opened) return Failure{opened.error()};
  return Place(std::move(opened).value());
}

/// 17 for Java 17.0.2: the class files of a runtime have its release in their version. 0 where there is no runtime.
unsigned release_of(const Place& runtime) {
  constexpr std::size_t kMajorVersionAt = 6;
  constexpr unsigned kVersionOfRelease0 = 44;
  const Search object =
      std::visit([](const auto& p) { return p.find("java/lang/Object"); }, runtime);
  if (!object || !object.value() || object.value()->bytes.size() <= kMajorVersionAt + 1) return 0;
  const unsigned version = object.value()->bytes[kMajorVersionAt + 1];
  return version - std::min(version, kVersionOfRelease0);
}

Result<Place, Complaint> open_place(const std::string& name, unsigned release) {
  if (is_directory(name)) return Place(Directory{name});
  return as_place(Archive::open(name, release));
}

Result<Place, Complaint> open_runtime(const std::string& java_home) {
  const std::string modules = java_home + "/lib/modules";
  const std::string jmod = java_home + "/jmods/java.base.jmod";
  if (is_file(modules)) return as_place(RuntimeImage::open(modules));
  if (is_file(jmod)) return as_place(Archive::open(jmod));
  return complaint(java_home,
                   "expected a Java runtime, found neither lib/modules nor jmods/java.base.jmod");
}

Search find_in(const Place& place, std::string_view class_name) {
  return std::visit([&](const auto& p) { return p.find(class_name); }, place);
}

using ClassPtr = std::shared_ptr<const ClassFile>;

Result<ClassPtr, Complaint> read_found(const Search& search, std::string_view class_name) {
  if (!search) return Failure{search.error()};
  if (!search.value()) return ClassPtr();
  const FoundClass& found = *search.value();
  auto read = read_class(found.bytes, found.place);
  if (!read) return Failure{read.error()};
  if (read.value().name != class_name)
    return complaint(found.place, fmt::format("expected the class {}, found {}", quoted(class_name),
                                              quoted(read.value().name)));
  return std::make_shared<const ClassFile>(std::move(read).value());
}

void add_named_classes(const FieldType& type, std::set<std::string>& all) {
  if (!type.class_name.empty()) all.emplace(type.class_name);
}

void add_named_classes(const MethodDescriptor& type, std::set<std::string>& all) {
  for (const FieldType& parameter : type.parameters) add_named_classes(parameter, all);
  if (type.returns) add_named_classes(*type.returns, all);
}

void add_named_classes(const Constant& constant, std::set<std::string>& all) {
  std::visit(match{[&](const ClassConstant& c) { add_named_classes(c.type, all); },
                   [&](const StringConstant&) { all.emplace("java/lang/String"); },
                   [&](const FieldRef& f) { add_named_classes(f.type, all); },
                   [&](const MethodRef& m) { add_named_classes(*m.type, all); },
                   [&](const MethodTypeConstant& m) { add_named_classes(*m.type, all); },
                   [&](const InvokeDynamic& site) { add_named_classes(*site.type, all); },
                   [](const auto&) {}},
             constant);
}

void add_named_classes(const ClassFile& file, std::set<std::string>& all) {
  for (std::size_t i = 1; i < file.pool.size(); ++i)
    add_named_classes(file.pool[PoolIndex(i)], all);
  for (const Field& f : file.fields) add_named_classes(f.type, all);
  for (const Method& m : file.methods) add_named_classes(*m.type, all);
}

}  // namespace

struct ClassPath::Content {
  std::vector<Place> places;
  std::string java_home;
  bool runtime_opened = false;
  std::unordered_map<std::string, Result<ClassPtr, Complaint>> known;
  std::map<const ClassFile*, std::multimap<std::string_view, const Method*>> methods;
  std::map<const ClassFile*, std::set<std::string>> named;
  std::map<std::type_index, std::shared_ptr<void>> derived;
  std::map<Rewrite, ClassPath> views;
  Content* viewed = nullptr;  // a view has no places of its own
  Rewrite rewrite = nullptr;
  ClassPath* below = nullptr;  // an overlay has one directory of its own
  std::set<std::string> overlaid;
  std::recursive_mutex mutex;  // for all of the above: libzip is not thread-safe

  std::optional<Complaint> open_runtime_once();
  Content& root() { return viewed == nullptr ? *this : viewed->root(); }
  Search bytes_of(std::string_view class_name);
  Result<ClassPtr, Complaint> load(std::string_view class_name);
  const Result<ClassPtr, Complaint>& find(std::string_view class_name);
  [[nodiscard]] bool owns(const ClassFile& file) const {
    const auto at = known.find(std::string(file.name));
    return at != known.end() && at->second && at->second.value().get() == &file;
  }
};

/// The runtime comes before the class path: only a patch replaces its classes.
std::optional<Complaint> ClassPath::Content::open_runtime_once() {
  if (runtime_opened || java_home.empty()) return std::nullopt;
  auto runtime = open_runtime(java_home);
  if (!runtime) return runtime.error();
  places.insert(places.begin(), std::move(runtime).value());
  std::ranges::stable_partition(places, [](const Place& p) {
    const auto* directory = std::get_if<Directory>(&p);
    return directory != nullptr && directory->name.ends_with(kRuntimePatch);
  });
  runtime_opened = true;
  return std::nullopt;
}

Search ClassPath::Content::bytes_of(std::string_view class_name) {
  const bool is_name = is_class_name(class_name) && class_name.find('\0') == std::string_view::npos;
  if (!is_name) return std::optional<FoundClass>();
  const std::lock_guard lock(mutex);
  if (const auto wrong = open_runtime_once()) return Failure{*wrong};
  for (const Place& place : places)
    if (Search found = find_in(place, class_name); !found || found.value()) return found;
  return below != nullptr ? below->bytes_of(class_name) : Search(std::optional<FoundClass>());
}

Result<ClassPtr, Complaint> ClassPath::Content::load(std::string_view class_name) {
  if (below != nullptr) {
    const auto& shared = below->content_->find(class_name);
    if (!shared || shared.value()) return shared;
    auto own =
        viewed != nullptr ? viewed->find(class_name) : read_found(bytes_of(class_name), class_name);
    if (own && own.value()) overlaid.emplace(class_name);
    return own;
  }
  if (viewed == nullptr) return read_found(bytes_of(class_name), class_name);
  const auto& found = viewed->find(class_name);
  if (!found) return found;
  return rewrite(class_name, found.value());
}

const Result<ClassPtr, Complaint>& ClassPath::Content::find(std::string_view class_name) {
  std::string key(class_name);
  const std::lock_guard lock(mutex);
  auto at = known.find(key);
  if (at == known.end()) at = known.emplace(std::move(key), load(class_name)).first;
  return at->second;
}

Search ClassPath::bytes_of(std::string_view class_name) {
  return content_->root().bytes_of(class_name);
}

Result<ClassPath, Complaint> ClassPath::open(const std::string& path,
                                             const std::string& java_home) {
  auto content = std::make_unique<Content>();
  content->java_home = java_home;
  const std::vector<std::string> names = class_path_entries(path, ManifestFolders::all);
  unsigned release =
      0;  // only archives depend on it; a missing runtime is reported at the first search
  if (!java_home.empty() && std::ranges::any_of(names, is_file))
    if (const auto runtime = open_runtime(java_home)) release = release_of(runtime.value());
  for (const std::string& name : names) {
    auto place = open_place(name, release);
    if (!place) return Failure{place.error()};
    content->places.push_back(std::move(place).value());
  }
  return ClassPath(std::move(content));
}

ClassPath ClassPath::with_overlay(std::string directory) {
  auto content = std::make_unique<Content>();
  content->places.emplace_back(Directory{std::move(directory)});
  content->below = this;
  return ClassPath(std::move(content));
}

std::string ClassPath::overlay_with(const std::string& class_name) {
  const std::lock_guard lock(content_->mutex);
  return content_->overlaid.contains(class_name)
             ? std::get<Directory>(content_->root().places[0]).name
             : "";
}

void* ClassPath::derived(const std::string& class_name, std::type_index type,
                         std::shared_ptr<void> (*make)()) {
  if (content_->below != nullptr && overlay_with(class_name).empty())
    return content_->below->derived(class_name, type, make);
  const std::lock_guard lock(content_->mutex);
  std::shared_ptr<void>& one = content_->derived[type];
  if (!one) one = make();
  return one.get();
}

void ClassPath::add_directory(std::string name) {
  const std::lock_guard lock(content_->root().mutex);
  content_->root().places.emplace_back(Directory{std::move(name)});
}

Result<const ClassFile*, Complaint> ClassPath::find(std::string_view class_name) {
  const auto& found = content_->find(class_name);
  if (!found) return Failure{found.error()};
  return found.value().get();
}

ClassPath& ClassPath::rewritten(Rewrite rewrite) {
  auto view = std::make_unique<Content>();
  view->viewed = content_.get();
  view->rewrite = rewrite;
  if (content_->below != nullptr) view->below = &content_->below->rewritten(rewrite);
  const std::lock_guard lock(content_->mutex);
  return content_->views.try_emplace(rewrite, ClassPath(std::move(view))).first->second;
}

std::vector<const Method*> ClassPath::methods_named(const ClassFile& file, std::string_view name) {
  constexpr std::size_t kFewToScan = 200;
  std::vector<const Method*> all;
  std::unique_lock lock(content_->mutex, std::defer_lock);
  if (file.methods.size() > kFewToScan) lock.lock();
  if (!lock || !content_->owns(file)) {
    for (const Method& m : file.methods)
      if (m.name == name) all.push_back(&m);
    return all;
  }
  auto& by_name = content_->methods[&file];
  if (by_name.empty())
    for (const Method& m : file.methods) by_name.emplace(m.name, &m);
  for (auto [at, end] = by_name.equal_range(name); at != end; ++at) all.push_back(at->second);
  return all;
}

std::set<std::string> ClassPath::classes_named_in(const ClassFile& file) {
  const std::lock_guard lock(content_->mutex);
  std::set<std::string> unkept;
  std::set<std::string>& all = content_->owns(file) ? content_->named[&file] : unkept;
  if (all.empty()) add_named_classes(file, all);
  return all;
}

ClassPath::ClassPath(std::unique_ptr<Content> content) : content_(std::move(content)) {}
ClassPath::ClassPath(ClassPath&&) noexcept = default;
ClassPath& ClassPath::operator=(ClassPath&&) noexcept = default;
ClassPath::~ClassPath() = default;

}  // namespace heapsum::classfile
