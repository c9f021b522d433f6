// SPDX-License-Identifier: Apache-2.0
// The Java sources of the laws, compiled for drivers or nested in a test.
#include <array>
#include <utility>

#include <fmt/format.h>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/programs/laws.hpp>

namespace heapsum::programs {

namespace {

/// A class comes before those that it uses.
constexpr auto kLawSources = std::to_array<std::pair<std::string_view, std::string_view>>({
    {
        "EqualsLaw",
#include <embedded/programs/laws/EqualsLaw.java.inc>
    },
    {
        "OrderLaw",
#include <embedded/programs/laws/OrderLaw.java.inc>
    },
    {
        "AliasLaw",
#include <embedded/programs/laws/AliasLaw.java.inc>
    },
    {
        "CopyLaw",
#include <embedded/programs/laws/CopyLaw.java.inc>
    },
    {
        "ReferenceLaw",
#include <embedded/programs/laws/ReferenceLaw.java.inc>
    },
    {
        "Deviations",
#include <embedded/programs/laws/Deviations.java.inc>
    },
    {
        "CollectionLaw",
#include <embedded/programs/laws/CollectionLaw.java.inc>
    },
    {
        "LawState",
#include <embedded/programs/laws/LawState.java.inc>
    },
    {
        "BrokenLaw",
#include <embedded/programs/laws/BrokenLaw.java.inc>
    },
});

}  // namespace

std::string compile_laws(const std::string& home, const std::string& folder,
                         const cage::Patience& patience) {
  jvm::Compilation what{.home = home,
                        .into = folder,
                        .options = {"-g", "-XDstringConcat=inline"},
                        .notes = jvm::Notes::dropped};
  for (const auto& [name, text] : kLawSources)
    write_file(what.sources.emplace_back(fmt::format("{}/{}.java", folder, name)), text);
  const cage::RunEnd end = jvm::compile(what, patience);
  return end.is_success() ? "" : "javac did not compile the laws: " + cage::worded(end);
}

std::string nested_laws(const std::string& statements) {
  constexpr std::string_view kHead = "public final class";
  std::string all;
  for (const auto& [name, text] : kLawSources) {
    if (statements.find(name) == std::string::npos && all.find(name) == std::string::npos) continue;
    std::string member(text.substr(text.find('\n') + 1));
    member.replace(member.find(kHead), kHead.size(), "static final class");
    for (const char c : member) {
      if (c != '\n' && all.ends_with('\n')) all += "  ";
      all += c;
    }
  }
  return all;
}

}  // namespace heapsum::programs
