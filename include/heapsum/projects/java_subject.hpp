// SPDX-License-Identifier: Apache-2.0
// Programs that are Java: a class file, or a source that javac compiles first.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/lower/demand.hpp>
#include <heapsum/lower/lower.hpp>
#include <heapsum/programs/contract_facts.hpp>
#include <heapsum/projects/java_options.hpp>

namespace heapsum::programs {

/// When lowering stops; empty: when it is done.
using heapsum::Deadline;

struct ClausePlace;
struct Contracted;  // a source with contracts
struct Subject;
struct Target;

/// What a machine needs to run it.
struct JavaPlace {
  std::string class_path;                 // its own classes first, without those of the runtime
  std::string home;                       // of Java; empty: there is none
  std::shared_ptr<lower::Store> store{};  // of a subject; all copies share it
};

/// A class, and those that it may need, for as long as it is looked into. Errors are ready to print.
class JavaSubject {
 public:
  using Opened = Result<std::unique_ptr<JavaSubject>, std::string>;
  static Opened open(const Wanted& wanted);
  /// Opens classes that were found or compiled already.
  static Opened open(const Wanted& wanted, const Subject& found, cage::Scratch scratch);
  ~JavaSubject();
  /// Returns a subject with the same class path and contracts, and facts of its own. Another thread may use it.
  [[nodiscard]] std::unique_ptr<JavaSubject> sibling(std::string internal_name,
                                                     std::vector<std::string> beside) const;
  /// From now on, inputs may have these classes instead of those of beside().
  void limit_inputs(std::vector<std::string> internal_names) {
    inputs_ = std::move(internal_names);
  }

  /// Is about another class from now on, "C", "p.C" or "Outer.C"; false: there is none.
  bool turn_to(const std::string& of_class);
  /// By internal name, its own first: those of the same file that code outside it can name.
  std::vector<std::string> classes_of_file();
  /// Those that were made of the same source, or lie in the same folder, by internal name.
  [[nodiscard]] const std::vector<std::string>& beside() const { return beside_; }
  /// Is about one of them from now on.
  void turn_to_class(std::string internal_name) { name_ = std::move(internal_name); }
  /// From the entry, main where there is none; where `entry` names no class it is one of its own.
  Result<lower::Lowered, std::string> lowered(const std::string& entry, syntax::Unfit unfit,
                                              Deadline deadline);
  Result<lower::OnDemand, std::string> lowered_in_part(const std::string& entry,
                                                       const lower::Demand& demand) {
    return on_demand(entry, syntax::Unfit::wrong, demand, Callees::as_wanted);
  }
  /// The same on demand, with the regions and contracts of the entry.
  Result<Target, std::string> target(const std::string& entry, syntax::Unfit unfit,
                                     const lower::Demand& demand);
  struct Method {
    std::string entry;
    bool needs_object;
    std::string
        missing_in{};  // the specification file of its class, where that does not declare it
  };
  /// Those with a body that the source has and that others may call, in the file's order; with `all_classes` also
  /// constructors that do something with arguments. Where the code asks
  /// for unknown values, main alone.
  std::vector<Method> methods();
  /// With --keeps, it is an invariant or a helper of one, and so no entry.
  [[nodiscard]] bool is_of_invariant(const classfile::ClassFile& c,
                                     const classfile::Method& m) const;
  /// Returns those helpers of the classes of its file, as "p.C.m".
  std::set<std::string> helpers_of_invariants();
  /// A private method, or one of a private or anonymous class, that callers reach through a returned object.
  struct Hidden {
    std::string owner, entry;
    bool has_captures;            // it uses local variables of the method that made the object
    bool is_speculative = false;  // as in assumptions::HiddenEntry
  };
  /// Returns those of its file that can fail.
  std::vector<Hidden> hidden_methods();
  /// Returns the entry once more for each subclass on whose objects it may behave differently.
  std::vector<Hidden> inheriting(const lower::JavaNames& entry);
  /// Returns the other methods of its file that can fail, as "p.C.m". Empty unless the whole file is wanted.
  std::vector<std::string> methods_beyond(const std::set<const classfile::Method*>& reached);
  /// Returns the facts about its classes, which are derived once.
  assumptions::Facts& facts();
  /// An analysis that runs past `end`, or is cancelled, gives up. From then on all methods get unsupported bodies.
  void end_at(Deadline end) { end_ = end; }
  /// It has a main and asks for unknown values.
  bool is_symbolic_main();
  /// What of the contract of the method that was lowered is not checked.
  [[nodiscard]] std::vector<std::string> not_checked(const lower::Lowered& lowered) const;
  [[nodiscard]] ContractFacts contract_facts(const lower::Lowered& lowered) const;
  /// The clauses of its source, as its lines say them.
  [[nodiscard]] std::vector<ClausePlace> clauses() const;
  /// Those that are wanted, and those of its source.
  [[nodiscard]] std::vector<RegionOf> regions() const;
  [[nodiscard]] bool has_contracts() const;
  /// Writes the class files that have contracts in them, and what these call. The line of a clause is the one where it was written.
  /// Gives how many there are.
  [[nodiscard]] Result<std::size_t, std::string> write_woven(const std::string& folder) const;
  /// Methods that need an object have one.
  bool has_objects();
  [[nodiscard]] const JavaPlace& place() const { return place_; }
  /// Its internal name: "p/C".
  [[nodiscard]] const std::string& name() const { return name_; }
  classfile::ClassPath& classes() { return classes_; }

 private:
  JavaSubject(Wanted wanted, JavaPlace place, std::shared_ptr<cage::Scratch> scratch,
              std::string name, std::vector<std::string> beside,
              std::shared_ptr<classfile::ClassPath> classes);
  /// as_wanted: some do what their contracts say.
  enum class Callees : std::uint8_t { as_wanted, by_code };
  Result<lower::OnDemand, std::string> on_demand(const std::string& entry, syntax::Unfit unfit,
                                                 const lower::Demand& demand, Callees callees);
  /// Those of specification files, beside those of the source. Empty, or what is wrong with any.
  std::string read_contracts();
  /// Null: the class has none.
  [[nodiscard]] const Contracted* contracts_of(const std::string& internal_name) const;
  bool asks_unknowns();
  bool is_of_file(const std::string& name);

  Wanted wanted_;
  JavaPlace place_;
  std::shared_ptr<cage::Scratch> scratch_;  // where a source is compiled
  std::string name_;
  std::vector<std::string> beside_;  // the classes of the same source or folder, by internal name
  std::optional<std::vector<std::string>> inputs_{};
  std::shared_ptr<classfile::ClassPath> shared_classes_;
  classfile::ClassPath& classes_ = *shared_classes_;
  std::vector<Contracted> contracted_;  // the files whose contracts are checked
  std::shared_ptr<assumptions::Facts> facts_{};
  // The facts for one entry, which may be private or have assumptions, and that entry.
  std::shared_ptr<assumptions::Facts> entry_facts_{};
  std::string entry_of_facts_{};
  Deadline end_{};
  bool has_given_up_ = false;
};

/// A quick test of a method with code. False means that it surely cannot fail.
bool can_fail(const classfile::ClassFile& c, const classfile::Method& m);

}  // namespace heapsum::programs
