// SPDX-License-Identifier: Apache-2.0
// The assembler for the class of a call site, with the conversions of lambdas.
#pragma once

#include <string>
#include <string_view>

#include <heapsum/classfile/assembler.hpp>
#include <heapsum/classfile/call_sites/lambdas.hpp>

namespace heapsum::classfile {

/// "int" of java/lang/Integer; empty: no class of boxes, nor Void.
std::string name_in_box(std::string_view box);

/// A lambda may be given a value of the first type where one of the second is wanted: SiteAssembler::adapt knows how.
bool can_adapt(const FieldType& from, const FieldType& to);

class SiteAssembler : public Assembler {
 public:
  explicit SiteAssembler(const LambdaSite& at);

  /// What is on top is of type `from`, and is to be one of `to`: as lambdas adapt arguments and results.
  void adapt(const FieldType& from, const FieldType& to);
  /// Ends the class, and gives all its code the line of the call site.
  std::unique_ptr<MadeClass> finish_at_site();
  /// Ends a class without objects, whose one static method has the name and the type of the call site.
  std::unique_ptr<MadeClass> finish_as_function(std::uint16_t locals);

 private:
  void widen(TypeKind from, TypeKind to);
  void cast(const FieldType& to);

  const LambdaSite& at_;
};

}  // namespace heapsum::classfile
