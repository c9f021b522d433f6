// SPDX-License-Identifier: Apache-2.0
// The methods that a scan starts in.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/callers/api.hpp>
#include <heapsum/drivers/laws.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::scan {

/// Methods that run on one class path. A source with contracts has its own.
struct Group {
  struct Method {
    programs::Entry entry;
    bool is_public;
  };
  programs::JavaPlace place;
  std::optional<classfile::ClassPath> classes{};  // unless they are the project's
  std::unique_ptr<callers::Api> api{};
  std::vector<programs::ClausePlace> clauses{};
  std::vector<Method> methods{};
  std::map<programs::Entry, std::string> inherited_from{};
  std::vector<drivers::LawCase> laws{};
  std::vector<drivers::LawCase> possible_checkers{};
};

/// Takes only the public methods of a class in an archive. A class that overrides a hidden method also gets those that it
/// inherits, since only they lead there. Chosen methods replace those that the project declares.
std::deque<Group> groups_of(const programs::Project& project, const Settings& settings);
/// Returns groups without methods, which have the laws of containers and of collections for these classes. Only --exclude applies.
std::deque<Group> groups_of_containers(const programs::Project& project,
                                       const std::vector<std::string>& classes);
/// The class has an interface of java.util that says what its methods mean.
bool is_collection(callers::Api& api, const std::string& name);
/// The user has asked for no other label, so the scan searches for nothing else.
bool wants_only_laws(const Settings& settings);

}  // namespace heapsum::scan
