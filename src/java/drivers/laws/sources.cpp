// SPDX-License-Identifier: Apache-2.0
// The Java sources of the laws, compiled for drivers or nested in a test.
#include <array>
#include <utility>

#include <fmt/format.h>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/drivers/laws.hpp>
#include <heapsum/jvm/javac.hpp>

namespace heapsum::drivers {

namespace {

/// A class comes before those that it uses.
constexpr auto kLawSources = std::to_array<std::pair<std::string_view, std::string_view>>({
    {
        "EqualsLaw",
#include <embedded/drivers/laws/EqualsLaw.java.inc>
    },
    {
        "OrderLaw",
#include <embedded/drivers/laws/OrderLaw.java.inc>
    },
    {
        "AliasLaw",
#include <embedded/drivers/laws/AliasLaw.java.inc>
    },
    {
        "CopyLaw",
#include <embedded/drivers/laws/CopyLaw.java.inc>
    },
    {
        "CheckerLaw",
#include <embedded/drivers/laws/CheckerLaw.java.inc>
    },
    {
        "ContainerLaw",
#include <embedded/drivers/laws/ContainerLaw.java.inc>
    },
    {
        "ContainerCalls",
#include <embedded/drivers/laws/ContainerCalls.java.inc>
    },
    {
        "ContainerConvention",
#include <embedded/drivers/laws/ContainerConvention.java.inc>
    },
    {
        "ReferenceLaw",
#include <embedded/drivers/laws/ReferenceLaw.java.inc>
    },
    {
        "Deviations",
#include <embedded/drivers/laws/Deviations.java.inc>
    },
    {
        "CollectionLaw",
#include <embedded/drivers/laws/CollectionLaw.java.inc>
    },
    {
        "LawState",
#include <embedded/drivers/laws/LawState.java.inc>
    },
    {
        "BrokenLaw",
#include <embedded/drivers/laws/BrokenLaw.java.inc>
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
    if (!statements.contains(name) && !all.contains(name)) continue;
    std::string member(text.substr(text.find('\n') + 1));
    member.replace(member.find(kHead), kHead.size(), "static final class");
    for (const char c : member) {
      if (c != '\n' && all.ends_with('\n')) all += "  ";
      all += c;
    }
  }
  return all;
}

}  // namespace heapsum::drivers
