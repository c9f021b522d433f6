// SPDX-License-Identifier: Apache-2.0
// The members of JavaSubject that are about its contracts.
#include <algorithm>
#include <filesystem>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/replacing.hpp>
#include <heapsum/jml/class_files.hpp>
#include <heapsum/projects/java_subject.hpp>

#include <heapsum/programs/regions.hpp>
#include "obligations.hpp"
#include "specifications.hpp"

namespace heapsum::programs {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kMarkOfWoven = "Made by heapsum weave";

bool has_mark_of_woven(std::string_view bytes) {
  return bytes.find(kMarkOfWoven) != std::string_view::npos;
}

/// Releases up to 0.9 marked no class, so the runtime of the contracts stands for their whole folder.
OutputKind woven_output(const fs::path& folder) {
  const fs::path runtime = folder / "heapsum/Jml.class";
  OutputKind marked{.name = "a woven class", .is_earlier_output = has_mark_of_woven};
  if (!obstacle_to_replacing(runtime, marked).empty())
    marked.is_earlier_output = [](std::string_view) { return true; };
  return marked;
}

}  // namespace

std::string JavaSubject::read_contracts() {
  if (!contracted_.empty())
    for (Contracted& other : std::exchange(contracted_[0].related, {}))
      contracted_.push_back(std::move(other));
  if (java_options(wanted_).asked) return impure_calls(contracted_.front(), classes_);
  if (!java_options(wanted_).jml || wanted_.contracts == Contracts::ignored) return {};
  std::vector<std::string> own = beside_;
  own.push_back(name_);
  const std::string& folder = scratch_->path();
  const auto files = specifications(wanted_, own, classes_, place_.class_path, folder);
  if (!files) return files.error();
  if (!files.value().empty()) {
    contracted_.insert(contracted_.end(), files.value().begin(), files.value().end());
    place_.class_path.insert(0, folder + ":");
    if (const std::string patch = folder + std::string(classfile::kRuntimePatch); fs::exists(patch))
      place_.class_path += ":" + patch;
    auto woven = classfile::ClassPath::open(place_.class_path, place_.home);
    if (!woven) return render(woven.error());
    classes_ = std::move(woven).value();
  }
  for (Contracted& file : contracted_) {
    if (std::string wrong = impure_calls(file, classes_); !wrong.empty()) return wrong;
    std::ranges::move(unproved_purity(file, classes_), std::back_inserter(file.woven.not_checked));
  }
  if (contracted_.empty() || !java_options(wanted_).supposed.empty()) return {};
  for (const std::string& name : contracted_[0].checked_elsewhere) std::erase(own, name);
  std::ranges::move(unchecked_obligations(contracted_, own, classes_),
                    std::back_inserter(contracted_[0].woven.not_checked));
  return {};
}

bool JavaSubject::has_contracts() const { return !contracted_.empty(); }

const Contracted* JavaSubject::contracts_of(const std::string& internal_name) const {
  for (const Contracted& file : contracted_)
    if (std::ranges::find(file.classes, internal_name) != file.classes.end()) return &file;
  return nullptr;
}

std::vector<ClausePlace> JavaSubject::clauses() const {
  std::vector<ClausePlace> all;
  for (const Contracted& file : contracted_) {
    std::uint32_t line = file.woven.first;
    for (const jml::Clause& c : file.woven.clauses)
      all.push_back(
          {file.file_name, line++, c.place, c.text, fs::path(c.file).filename().string()});
  }
  return all;
}

std::vector<RegionOf> JavaSubject::regions() const {
  std::vector<RegionOf> all;
  for (const Contracted& file : contracted_)
    std::ranges::move(regions_of(file), std::back_inserter(all));
  all.insert(all.end(), wanted_.regions.begin(), wanted_.regions.end());
  return all;
}

Result<std::size_t, std::string> JavaSubject::write_woven(const std::string& folder) const {
  const std::vector<std::string> all = class_files_in(scratch_->path());
  const OutputKind kind = woven_output(folder);
  for (const std::string& file : all) {
    const std::string to = folder / fs::path(file).lexically_relative(scratch_->path());
    if (const std::string why = obstacle_to_replacing(to, kind); !why.empty())
      return Failure{std::string(WriteFailure(to, why).what())};
  }
  for (const std::string& file : all) {
    const auto bytes = read_file(file);
    if (!bytes) return Failure{bytes.error()};
    const fs::path name = fs::path(file).lexically_relative(scratch_->path());
    const Contracted* of = contracts_of(fs::path(name).replace_extension().string());
    const auto as_written = [&](std::uint32_t line) {
      const jml::Clause* clause = of != nullptr ? of->woven.clause(line) : nullptr;
      return clause != nullptr ? clause->place.line : line;
    };
    write_file(folder / name,
               jml::with_constant(jml::renumbered(bytes.value(), as_written), kMarkOfWoven));
  }
  return all.size();
}

}  // namespace heapsum::programs
