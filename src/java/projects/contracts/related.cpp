// SPDX-License-Identifier: Apache-2.0
#include "related.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include <heapsum/base/split.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/projects/java_options.hpp>

#include "javac.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

class RelatedSources {
 public:
  RelatedSources(Source own, const Wanted& wanted) : wanted_(wanted) {
    const std::string root = source_root(wanted);
    if (!root.empty() || jml::uses_of(own.text()).package.empty())
      roots_.push_back(root.empty() ? fs::path(wanted.program).parent_path() : fs::path(root));
    for (const std::string& part : ended_by(java_options(wanted).class_path, ":"))
      roots_.emplace_back(part);
    // javac takes each source by its file name from one folder.
    seen_.insert(fs::path(wanted.program).stem().string());
    all_.push_back(std::move(own));
  }

  std::vector<Source> find() {
    for (std::size_t done = 0; done < all_.size();) {
      const std::string_view text = all_[done++].text();
      const jml::Uses uses = jml::uses_of(text);
      const bool has_jml = jml::has_contracts(text);
      for (const std::string& name : uses.supertypes) add(name, Take::always);
      if (has_jml)
        for (const std::string& name : uses.others) add(name, Take::with_jml);
    }
    const auto has_jml = [](const Source& s) { return jml::has_contracts(s.text()); };
    if (std::ranges::none_of(all_, has_jml)) all_.erase(all_.begin() + 1, all_.end());
    return std::move(all_);
  }

 private:
  enum class Take : std::uint8_t { always, with_jml };

  void add(const std::string& name, Take take) {
    const std::string simple = fs::path(name).filename().string();
    for (const fs::path& root : roots_) {
      const std::string file = (root / (name + ".java")).lexically_normal().string();
      std::error_code missing;
      if (seen_.contains(simple) || !fs::is_regular_file(file, missing)) continue;
      auto text = read_text_file(file, TextKind::java, wanted_.encoding);
      if (!text || (take == Take::with_jml && !jml::has_contracts(text.value()))) return;
      seen_.insert(simple);
      all_.emplace_back(file, std::move(text).value());
    }
  }

  const Wanted& wanted_;
  std::vector<fs::path> roots_{};
  std::set<std::string> seen_{};
  std::vector<Source> all_{};
};

}  // namespace

std::vector<Source> with_related_sources(Source own, const Wanted& wanted) {
  return RelatedSources(std::move(own), wanted).find();
}

}  // namespace heapsum::programs
