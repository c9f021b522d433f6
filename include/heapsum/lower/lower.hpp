// SPDX-License-Identifier: Apache-2.0
// Java classes to a Javalite program: read docs/java.md for what is lowered and how.
//
//   auto lowered = lower(classes, {"p.List.contains"});
//
// The program has the entry method and all that it reaches: what it calls, the classes that it names, and those
// above them. What cannot be lowered becomes (unsupported "…") where a path would get there; the list
// of those is part of the answer. Places in the program are lines of the classes' sources.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/lower/callee.hpp>
#include <heapsum/lower/input_use.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::assumptions {
class Facts;
}

namespace heapsum::lower {

struct Unsupported {
  std::string what;   // "float arithmetic (fadd)"
  std::string where;  // "p.C.m (C.java:12)"
};

/// What a program prints is a list of objects of class `stream`, from its static field `oldest` by `next`, with a
/// string `text` each, for standard error where `is-err`. A string has UTF-16 units in the bytes of `value`: one byte
/// each, or two, the low one first, where `coder` is 1.
struct Printing {
  std::string stream, string;  // classes of Javalite
  std::string value, coder;    // fields
};

/// The parts of a program with abstract models that have a meaning beyond Javalite (src/java/models/abstract/README.md).
struct AbstractModels {
  std::map<syntax::MethodId, std::string> primitives{};  // with their names in Primitives.java
  std::set<std::string> of_identity{};  // Javalite classes for which hasOnlyIdentity holds
  /// The Javalite classes of a collection's keys and values, by the number in its field `keys!` less one. Empty: any class.
  std::vector<std::pair<std::string, std::string>> declared{};
  std::string refusal{};  // why the models do not apply to this program; empty: they do
};

/// What things of the program are in Java; what lowering made has no name there. Names of classes are internal
/// ones: "p/Outer$Inner".
struct JavaNames {
  /// The name of a static field may go on with instance fields, as in "INSTANCE.left". "class" names the Class object.
  struct Member {
    std::string owner, name;
    const classfile::Field* last = nullptr;  // of such a path
    auto operator<=>(const Member&) const = default;
  };
  /// How a stub answers calls of a method.
  struct Answer {
    std::string method, descriptor;
    std::string field{},
        list{};  // where its answers are; of class `list`: `value`, `next`. Empty if none are asked for
    std::string
        mock{};  // the descriptor of method$mock, through which answers pass; empty: there is none
  };
  /// A made class whose objects stand for those that no class of the program has.
  struct Stub {
    std::string name, of;  // internal names
    bool of_interface;
    std::vector<Answer> answers;  // of all methods that have no body above
    bool is_opaque =
        false;  // it stands for the JDK's other classes, and a call on it is unsupported
    /// A class of --elements lawful has code and no answers: this class file, and its Java source.
    std::string bytes{}, source{};
  };
  std::map<std::string, std::string> classes;                    // by Javalite name
  std::map<std::pair<std::string, std::string>, Member> fields;  // by class that declares, name
  std::set<syntax::ExprId> decisions;                            // branches of the bytecode
  std::string entry_owner, entry_method, entry_descriptor;       // of the entry method
  bool entry_is_static = false;
  std::vector<Stub> stubs{};
  /// The program compares or hashes inputs for which --elements lawful would have fewer cases.
  bool has_costly_elements = false;
  /// A method of the program that answers anything, and the class of the list of the input that has its answers: `value`, `next`;
  /// without one it is void.
  struct Unknown {
    std::string owner, method, descriptor, list;
  };
  std::vector<Unknown> unknown{};  // those that are called
  // Abstract types of the runtime, and the classes of the runtime that unknowns of such a type are.
  std::map<std::string, std::vector<std::string>> implementations{};
  // Static fields that hold what calls before this one left in another field, which has the same Java name.
  std::set<std::pair<std::string, std::string>> left_by_earlier_calls{};
  // Hidden booleans of a class: the object stands for the one that this static field holds; of a string or a box, where the
  // name of the field is empty, for the one of its value that the runtime shares.
  std::map<std::pair<std::string, std::string>, Member> stands_for{};
  std::vector<std::string> assumed{};  // inputs that are left out without a ground: a sentence each
  /// A final field that holds a lambda in every object. An input has null there, which stands for it.
  struct Lambda {
    Member field, method;  // that it calls
    std::string descriptor;
    bool has_object;  // of the field, as the first argument
  };
  std::vector<Lambda> lambdas{};
  bool are_collections_built =
      false;  // those of the input are meant to be as add and put make them
  /// The class of a lambda that an input may hold. Its fields are the captured values.
  struct LambdaClass {
    Member method;  // that it calls
    std::string descriptor;
    std::string site;  // a descriptor, from the captured values to the interface
  };
  std::map<std::string, LambdaClass> lambda_classes{};  // by internal name
  std::string
      entry_declared_in{};  // entry_owner, or the superclass from which that inherits the entry
  assumptions::Used grounds{};
  std::set<const classfile::Method*> reached{};  // the program's own methods that were lowered
  bool are_shared = false;  // with other programs, so a qualified name shows no ambiguity here
  /// Fields with FieldFacts::is_confined and may_contain_itself.
  std::set<Member> confined{}, self_containing{};
  /// For a field like List<Item>: the program's classes that its type arguments admit, at any depth.
  std::map<Member, std::set<std::string>> declared_contents{};
  /// With InputUse::counted: the expression that assumes the facts of the whole input, if there are any.
  std::optional<syntax::ExprId> facts_of_whole_input{};
  /// The instructions that the operations and calls of the program's own methods come from.
  std::map<syntax::ExprId, classfile::Pc> instructions{};
  /// An input need only have the first bound of its type variable. These casts fail if it lacks another.
  std::set<syntax::ExprId> casts_to_further_bounds{};
  /// With --keeps: the entry may store a key, and has no implied invariant that says that keys are not null.
  bool stores_unasserted_keys = false;
  /// What only --keeps needs to know. Fields have the keys of `fields`.
  struct ForKeeps {
    /// Fields that checked code writes in an existing object, and those that other code writes there.
    std::set<std::pair<std::string, std::string>> written{}, mutated_elsewhere{};
    std::set<std::pair<std::string, std::string>> visible{};  // public, in a class that is too
    std::set<std::pair<std::string, std::string>> frozen{};  // they hold only immutable collections
    /// If the entry can throw: the constructor of a new object, and the class's isEmpty or size.
    std::optional<syntax::MethodId> constructor{}, emptiness{};
  };
  ForKeeps for_keeps{};
  std::optional<AbstractModels> abstract_models{};  // with Demand::has_abstract_models
};

struct Lowered {
  syntax::Program program;  // checked
  std::vector<Unsupported> unsupported;
  std::optional<Printing> printing{};  // where the program prints
  JavaNames names{};
};

struct Start {
  std::string entry;  // "p.C.m", with a descriptor where m is overloaded: "p.C.m(I)V"
  std::vector<std::string>
      beside{};  // more classes, by internal name, that an object of the input may have
  std::vector<std::string>
      assumed{};  // "p.C.m": invariants, as syntax::assume_before_entry takes them
  syntax::Unfit unfit = syntax::Unfit::wrong;
  bool is_main = false;      // its only argument is an empty array of strings
  bool keeps_output = true;  // what is printed; else no text is made of numbers, and none is kept
  bool makes_stubs = false;  // it gets a verdict; a program with an input has stubs in any case
  std::vector<std::string> unknown{};  // "p.C.m", where * is any text: methods that answer anything
  // Later, the entry is all that is lowered, and its body is (unsupported "…").
  std::optional<std::chrono::steady_clock::time_point> deadline{};
  std::vector<CalleeContract> by_contract{};  // methods of which calls do what their contracts say
  // What unknowns of abstract types of the runtime are, instead of the usual, as people write it: "List", "java.util.Map$Entry".
  std::map<std::string, std::vector<std::string>> implementations{};
  bool is_library_raw = false;          // nothing is assumed of the runtime's objects in the input
  assumptions::Facts* facts = nullptr;  // shared by several entries; null: derived for this one
  bool serves_contracts = false;        // other programs call by contract, and share the bodies
  InputUse input_use = InputUse::symbolic;
  bool has_lawful_elements = false;          // --elements lawful
  std::vector<std::string> named_classes{};  // as in programs::Wanted
  std::optional<syntax::Keeps> keeps{};      // lowering adds the fields of outer objects
  bool assumes_tree = false;                 // --assume-tree
};

/// A method can be called on an object of the class; of an abstract one that is a stub, if there can be one.
bool has_objects(classfile::ClassPath& classes, const std::string& internal_name);

/// The pattern, "p.C.m", names the method; * is any text.
bool names_method(const std::string& pattern, std::string_view owner, std::string_view method);
/// The code of the classes, internal names, calls a method that answers anything: a known one, or one that a pattern names.
bool asks_unknowns(classfile::ClassPath& classes, const std::vector<std::string>& internal_names,
                   const std::vector<std::string>& patterns);

class Store;  // store.hpp
std::shared_ptr<Store> empty_store(std::shared_ptr<classfile::ClassPath> classes);

/// Fails with a message for people.
Result<Lowered, std::string> lower(classfile::ClassPath& classes, const Start& start);

}  // namespace heapsum::lower
