// SPDX-License-Identifier: Apache-2.0
// A Java source with contracts, or a specification file: what is compiled in its place, and where its methods are then.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/base/source.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/programs/wanted.hpp>
#include <heapsum/projects/duties.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::programs {

struct Contracted {
  Source source;  // the user's
  jml::Woven woven;
  std::vector<std::string> files;      // what javac gets: the woven source first
  std::string file_name;               // "List.java", as class files say it
  std::vector<std::string> classes{};  // by internal name, once they are compiled
  std::vector<Contracted> related{};   // the sources that are woven and compiled with it
  /// Subtypes from other sources of a project, whose own check covers the contracts that they inherit.
  std::vector<std::string> checked_elsewhere{};

  [[nodiscard]] bool is_specification() const { return has_extension(source.name(), ".jml"); }
  /// The class of the source as `woven` names it, "Outer$Inner"; empty: it is another's.
  [[nodiscard]] std::string_view name_in(std::string_view internal) const;
};

/// Null: there is none, or it cannot be read.
const classfile::ClassFile* file_of(classfile::ClassPath& classes, std::string_view name);
/// Of "p.C.m" or "p.C.m(I)V": the internal name of the class, and its first such method or null.
std::pair<std::string, const classfile::Method*> method_of(classfile::ClassPath& classes,
                                                           const std::string& entry);

/// Those below the folder, in order.
std::vector<std::string> class_files_in(const std::string& folder);

/// Writes its files into the folder.
void write_sources(Contracted& source, const std::string& folder);

/// Its files are written into the folder. Nothing: there are no contracts in the source, or nobody asks for them.
Result<std::optional<Contracted>, std::string> contracted(const Wanted& wanted,
                                                          const std::string& folder);

/// The classes below the folder that were made of it are its `classes`, and get the numbers of lines that `woven` says.
void number_lines(Contracted& source, const std::string& folder);

/// What runs instead of "p.C.m" or "p.C.m(I)V", so that its contract is looked at; the same, where it has none.
std::string with_contract(const std::string& entry, classfile::ClassPath& classes);

/// Returns the class whose source has the method that `of` declares or inherits, or an empty name.
std::string declaring_class(classfile::ClassPath& classes, const std::string& of,
                            std::string_view method, std::string_view descriptor);

/// What javac said about the clauses of the source and of its related ones. Empty: it said nothing about a clause.
std::string complaints(std::string_view said, const Contracted& source);

/// What people call the method: "m" for "m$contract", "C" for the contract of a constructor.
std::string shown_method(const std::string& method, const std::string& internal_class);

/// Clauses that call what is not pure. Complaints to print; empty: there are none.
std::string impure_calls(const Contracted& source, classfile::ClassPath& classes);

/// Methods that are called pure and whose code may change something. Each concerns the entries that run the method.
std::vector<jml::NotChecked> unproved_purity(const Contracted& source,
                                             classfile::ClassPath& classes);

/// Of a clause as its text says: "ensures \\result > 0". A statement in a body is an assertion.
syntax::Duty duty_of(std::string_view text);

/// The regions that the source's contracts state.
std::vector<RegionOf> regions_of(const Contracted& source);

}  // namespace heapsum::programs
