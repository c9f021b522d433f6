// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/generated.hpp>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>

namespace heapsum::check {

programs::Wanted beside_project(const programs::Project& project, const std::string& folder,
                                const std::string& class_path, std::vector<std::string> generated) {
  for (const std::string& name : project.all_classes())
    if (const classfile::Search found = project.class_path().bytes_of(name); found && found.value())
      write_file(fmt::format("{}/{}.class", folder, name),
                 std::string(found.value()->bytes.begin(), found.value()->bytes.end()));
  programs::Wanted wanted = project.wanted();
  wanted.program = folder;
  java_options(wanted).class_path = class_path;
  wanted.more = java_options(wanted).exclude = {};
  java_options(wanted).include = std::move(generated);
  for (std::string& method : wanted.assumed)
    if (!method.contains('.')) method.insert(0, classfile::java_name(project.files()[0]) + ".");
  return wanted;
}

}  // namespace heapsum::check
