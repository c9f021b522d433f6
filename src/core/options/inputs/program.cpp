// SPDX-License-Identifier: Apache-2.0
// Which program, and what is said of it.
#include <heapsum/base/text_file.hpp>

#include <heapsum/options/common.hpp>

namespace heapsum::options {

namespace {

/// "C.f=R" or "C.f=R,E".
void read_regions(const std::vector<std::string>& all, programs::Wanted& into) {
  for (const std::string& given : all) {
    const std::size_t equals = given.find('=');
    std::vector<std::string> names;
    if (equals != std::string::npos) names = CLI::detail::split(given.substr(equals + 1), ',');
    const std::string of = given.substr(0, equals);
    if (of.find('.') == std::string::npos || names.empty() || names.size() > 2 ||
        std::ranges::count(names, std::string()) > 0)
      throw CLI::ValidationError(fmt::format(
          "--region: '{}' is not of the form C.f=REGION or C.f=REGION,ELEMENTS", given));
    into.regions.push_back({of, names[0], names.size() > 1 ? names[1] : std::string()});
  }
}

}  // namespace

void add_entry(CLI::App& command, programs::Wanted& into) {
  add_text(command, "--entry", into.entry,
           "Start at method m of class C instead of the program's entry; m alone is enough if only "
           "one class has it. In Java, 'm(int, String)' chooses an overload",
           "C.m");
  command
      .add_option(
          "--assume-method", into.assumed,
          "Assume an invariant: method m returns true on the receiver and on each argument "
          "of class C. A static method gets them as parameters. m alone is enough if only one "
          "class has it, or if it is a method of the Java program's class; may be repeated")
      ->type_name("[C.]m")
      ->allow_extra_args(false);
}

void add_encoding(CLI::App& command, programs::Wanted& into) {
  add_text(command, "--encoding", into.encoding,
           "Read files without a byte order mark in this encoding, such as windows-1252 (default "
           "UTF-8)",
           "NAME")
      ->each([](const std::string& name) {
        if (!is_known_encoding(name))
          throw CLI::ValidationError(
              fmt::format("unknown encoding '{}'; iconv --list shows the known ones", name));
      });
}

void add_file(CLI::App& command, programs::Wanted& into) {
  command
      .add_option(
          "PROGRAM", into.program,
          "A Javalite or .rkt file, a .class or .java file, or the name of a Java class; - reads "
          "Javalite from "
          "standard input")
      ->required()
      ->type_name("");
  add_encoding(command, into);
}

void add_regions(CLI::App& command, programs::Wanted& into) {
  command
      .add_option_function<std::vector<std::string>>(
          "--region", [&into](const std::vector<std::string>& all) { read_regions(all, into); },
          "Assume that the input objects in field C.f, or in parameter C.m.x, belong to REGION, "
          "and the elements of such an array to region ELEMENTS. Regions share no objects; may be "
          "repeated")
      ->type_name("C.f=REGION[,ELEMENTS]")
      ->allow_extra_args(false);
}

void refuse_if(CLI::Option* option, const std::function<std::string()>& obstacle) {
  option->check([option, obstacle](const std::string& value) {
    // A script may pass an empty class path with any program.
    return value.empty() && option->get_name() == "--class-path" ? "" : obstacle();
  });
}

}  // namespace heapsum::options
