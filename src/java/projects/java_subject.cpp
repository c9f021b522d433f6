// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/java_subject.hpp>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <set>

#include <fmt/format.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/assumptions/facts.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/callers/api.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/read.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/projects/java_home.hpp>
#include <heapsum/projects/overloads.hpp>

#include "contracts/callees.hpp"
#include "contracts/contracts.hpp"
#include "contracts/obligations.hpp"
#include "contracts/specifications.hpp"
#include "invariant_methods.hpp"
#include "subject.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

/// The class has a method "m", or "m(I)V".
bool declares(classfile::ClassPath& classes, const std::string& in, const std::string& entry) {
  const auto found = classes.find(in);
  if (!found || found.value() == nullptr) return false;
  return std::ranges::any_of(found.value()->methods, [&](const classfile::Method& m) {
    return m.name == entry || fmt::format("{}{}", m.name, m.descriptor) == entry;
  });
}

/// Returns "p.C$D" for "D", "C.D" and "p.C.D", if just one class inside C fits and no other class has that name.
std::string binary_name(const std::string& name, const std::string& in,
                        classfile::ClassPath& classes) {
  std::string internal = name;
  std::ranges::replace(internal, '.', '/');
  if (const auto found = classes.find(internal); !found || found.value() != nullptr) return name;
  std::vector<std::string> fitting;
  for (const classfile::ClassFile* c :
       callers::Api(classes, {}, callers::Access::package).nest(classfile::top_level(in))) {
    std::string source = "." + classfile::java_name(c->name);
    std::ranges::replace(source, '$', '.');
    if (source.ends_with("." + name)) fitting.push_back(classfile::java_name(c->name));
  }
  return fitting.size() == 1 ? fitting[0] : name;
}

/// "p.C.m" for "m" and for "C.m" where the class is in a package.
std::string whole_entry(const std::string& entry, const std::string& in,
                        classfile::ClassPath& classes) {
  const std::string method = entry.substr(0, entry.find('('));
  const std::string java = classfile::java_name(in);
  if (method == in.substr(in.find_last_of("/$") + 1) && !declares(classes, in, entry))
    return java + ".<init>" + entry.substr(method.size());
  if (method.find('.') == std::string::npos) return java + "." + entry;
  const std::string simple = java.substr(java.rfind('.') + 1);
  const std::string of = method.substr(0, method.rfind('.'));
  return (of == simple ? java : binary_name(of, in, classes)) + entry.substr(of.size());
}

/// Returns the class in which an invariant without a class is looked for: the entry's if it has the method, else the innermost
/// class around it that has, else the only one of its file.
std::string class_of_invariant(const std::string& invariant, const std::string& in,
                               const std::vector<std::string>& beside,
                               classfile::ClassPath& classes) {
  const std::string name = invariant.substr(0, invariant.find('('));
  const auto has_it = [&](std::string of) {
    for (std::set<std::string> seen; seen.insert(of).second;) {
      if (declares(classes, of, name)) return true;
      if (const auto c = classes.find(of); c && c.value() != nullptr)
        of = c.value()->super_name.value_or(classfile::kObject);
    }
    return false;
  };
  if (name.find('.') != std::string::npos) return in;
  for (std::string of = in;; of.resize(of.rfind('$'))) {
    if (has_it(of)) return of;
    if (of.find('$') == std::string::npos) break;
  }
  const auto declares_it = [&](const std::string& of) { return declares(classes, of, name); };
  const std::set<std::string> others(beside.begin(), beside.end());
  return std::ranges::count_if(others, declares_it) == 1
             ? *std::ranges::find_if(others, declares_it)
             : in;
}

/// A caller gets a new object from it, which must satisfy an invariant of --keeps.
bool must_establish(const classfile::ClassFile& c, const classfile::Method& m, const Wanted& wanted,
                    const std::vector<std::string>& beside, classfile::ClassPath& classes) {
  const std::string own(c.name);
  const auto is_about_it = [&](const std::string& invariant) {
    const std::string whole =
        whole_entry(invariant, class_of_invariant(invariant, own, beside, classes), classes);
    const std::string method = whole.substr(0, whole.find('('));
    std::string owner = method.substr(0, method.rfind('.'));
    std::ranges::replace(owner, '.', '/');
    const auto file = classes.find(owner);
    if (!file || file.value() == nullptr) return false;
    classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
    return std::ranges::any_of(file.value()->methods, [&](const classfile::Method& one) {
      if (one.name != method.substr(method.rfind('.') + 1)) return false;
      if (!one.flags.is_static()) return hierarchy.is_below(own, owner);
      return one.type->parameters.size() == 1 && !one.type->parameters[0].class_name.empty() &&
             hierarchy.is_below(own, std::string(one.type->parameters[0].class_name));
    });
  };
  return wanted.keeps && m.name == "<init>" && !c.flags.is_abstract() &&
         std::ranges::any_of(wanted.assumed, is_about_it);
}

constexpr std::string_view kMain = "main([Ljava/lang/String;)V";

bool has_main(classfile::ClassPath& classes, const std::string& name) {
  const auto found = classes.find(name);
  if (!found || found.value() == nullptr) return false;
  return std::ranges::any_of(found.value()->methods, [](const classfile::Method& m) {
    return fmt::format("{}{}", m.name, m.descriptor) == kMain && m.flags.is_static();
  });
}

/// javac gives it to each: no source has it.
bool is_of_every_enum(const classfile::ClassFile& c, const classfile::Method& m) {
  if (c.super_name != "java/lang/Enum") return false;
  const auto is = [&](std::string_view name, const std::string& descriptor) {
    return m.name == name && m.descriptor == descriptor;
  };
  return is("values", fmt::format("()[L{};", c.name)) ||
         is("valueOf", fmt::format("(Ljava/lang/String;)L{};", c.name));
}

/// It does more than to store its arguments, and constants.
bool may_fail(const classfile::ClassFile& c, const classfile::Method& m) {
  using classfile::Opcode;
  return std::ranges::any_of(m.code->instructions, [&](const classfile::Instruction& i) {
    const auto* at = std::get_if<classfile::PoolOperand>(&i.operand);
    if (i.opcode == Opcode::putfield) {
      const std::size_t index = m.code->index_of(i.pc);
      return index < 2 || m.code->instructions[index - 2].opcode != Opcode::aload_0;
    }
    if (i.opcode != Opcode::invokespecial)
      return i.opcode >= Opcode::iaload && i.opcode != Opcode::return_;
    const std::string_view of = c.pool.get<classfile::MethodRef>(at->constant).owner.name;
    return of != "java/lang/Object" && of != "java/lang/Record";
  });
}

/// A constructor that `new` calls and that may fail. That of an inner class is given the outer object, which is never null.
bool takes_input(const classfile::ClassFile& c, const classfile::Method& m) {
  const bool is_inner =
      std::ranges::any_of(c.inner_classes, [&](const classfile::InnerClass& nested) {
        return nested.inner == c.name && !nested.flags.is_static();
      });
  return m.name == "<init>" && !c.flags.is_abstract() && !is_inner &&
         (may_fail(c, m) || has_initialiser(c)) && can_fail(c, m);
}

std::string no_such_class(const Wanted& wanted, const JavaPlace& place) {
  return fmt::format("{}: error: there is no such class\n  hint: looked in {} and in {}\n",
                     wanted.program,
                     place.home.empty() ? "no Java runtime (--jdk says where one is)" : place.home,
                     place.class_path == "." ? "the working directory" : place.class_path);
}

}  // namespace

JavaSubject::Opened JavaSubject::open(const Wanted& wanted) {
  auto made = cage::Scratch::make();
  if (!made) return Failure{fmt::format("heapsum: error: {}\n", made.error())};
  const auto subject = find_subject(wanted, made.value().path());
  if (!subject) return Failure{subject.error()};
  return open(wanted, subject.value(), std::move(made).value());
}

JavaSubject::Opened JavaSubject::open(const Wanted& wanted, const Subject& found,
                                      cage::Scratch scratch) {
  std::string path = found.root;
  if (!java_options(wanted).class_path.empty())
    path += (path.empty() ? "" : ":") + java_options(wanted).class_path;
  if (path.empty()) path = ".";
  const std::string home = java_home(java_options(wanted).jdk);
  auto classes = classfile::ClassPath::open(path, home);
  if (!classes) return Failure{render(classes.error())};
  std::unique_ptr<JavaSubject> opened(
      new JavaSubject(wanted, {std::move(path), home},
                      std::make_shared<cage::Scratch>(std::move(scratch)), found.name, found.beside,
                      std::make_shared<classfile::ClassPath>(std::move(classes).value())));
  if (found.contracted) opened->contracted_.push_back(*found.contracted);
  const auto own = opened->classes_.find(opened->name_);
  if (!own) return Failure{render(own.error())};
  if (own.value() == nullptr) return Failure{no_such_class(wanted, opened->place_)};
  fmt::print(stderr, "{}", classfile::warning_of(*own.value()));
  if (const auto object = opened->classes_.find("java/lang/Object"); object && object.value())
    fmt::print(stderr, "{}", classfile::warning_of(*object.value()));
  if (std::string wrong = opened->read_contracts(); !wrong.empty())
    return Failure{std::move(wrong)};
  return opened;
}

JavaSubject::JavaSubject(Wanted wanted, JavaPlace place, std::shared_ptr<cage::Scratch> scratch,
                         std::string name, std::vector<std::string> beside,
                         std::shared_ptr<classfile::ClassPath> classes)
    : wanted_(std::move(wanted)),
      place_(std::move(place)),
      scratch_(std::move(scratch)),
      name_(std::move(name)),
      beside_(std::move(beside)),
      shared_classes_(std::move(classes)) {
  if (!place_.store) place_.store = lower::empty_store(shared_classes_);
}

JavaSubject::~JavaSubject() = default;

std::unique_ptr<JavaSubject> JavaSubject::sibling(std::string internal_name,
                                                  std::vector<std::string> beside) const {
  std::unique_ptr<JavaSubject> other(new JavaSubject(
      wanted_, place_, scratch_, std::move(internal_name), std::move(beside), shared_classes_));
  other->contracted_ = contracted_;
  return other;
}

Result<lower::Lowered, std::string> JavaSubject::lowered(const std::string& entry,
                                                         syntax::Unfit unfit, Deadline deadline) {
  auto whole = on_demand(entry, unfit, {wanted_.budget.until(deadline)}, Callees::as_wanted);
  if (!whole) return Failure{whole.error()};
  return std::move(whole).value().lowered;
}

Result<lower::OnDemand, std::string> JavaSubject::on_demand(const std::string& entry,
                                                            syntax::Unfit unfit,
                                                            const lower::Demand& demand,
                                                            Callees callees) {
  const std::string& in = name_;
  const bool is_main = entry.empty();
  if (is_main && !has_main(classes_, in))
    return Failure{
        fmt::format("{}: error: --entry is wanted: the method to start in; there is no main\n"
                    "  hint: --entry m, --entry C.m, or for an overload --entry 'C.m(int)'\n",
                    wanted_.program)};
  auto described =
      with_descriptor(whole_entry(is_main ? std::string(kMain) : entry, in, classes_), classes_);
  if (!described) return Failure{described.error()};
  std::string whole = std::move(described).value();
  if (has_contracts()) whole = with_contract(whole, classes_);
  const auto [owner, method] = has_contracts() ? method_of(classes_, whole)
                                               : std::pair<std::string, const classfile::Method*>();
  lower::Start start{std::move(whole),
                     inputs_ ? *inputs_ : beside_,
                     {},
                     unfit,
                     is_main,
                     wanted_.purpose == Purpose::run,
                     wanted_.purpose == Purpose::judge,
                     java_options(wanted_).unknown};
  start.implementations = java_options(wanted_).implementations;
  start.serves_contracts = wanted_.by_contract.every || !wanted_.by_contract.methods.empty();
  start.is_library_raw = java_options(wanted_).is_library_raw;
  start.input_use = java_options(wanted_).input_use;
  start.has_lawful_elements = java_options(wanted_).has_lawful_elements;
  start.named_classes = wanted_.named_classes;
  for (const std::string& m : wanted_.assumed)
    start.assumed.push_back(whole_entry(m, class_of_invariant(m, in, beside_, classes_), classes_));
  // The class of an invariant is a seed of the facts, as the classes of the file are.
  const auto is_of_file = [&](std::string invariant) {
    invariant.resize(invariant.rfind('.', invariant.find('(')));
    std::ranges::replace(invariant, '.', '/');
    return invariant == in || std::ranges::contains(beside_, invariant);
  };
  if (wanted_.entry.empty() && !is_main && std::ranges::all_of(start.assumed, is_of_file))
    start.facts = &facts();
  start.keeps = wanted_.keeps;
  start.assumes_tree = wanted_.assumes_tree;
  for (const Contracted& file : contracted_)
    if (method != nullptr && file.is_specification() && &file != contracts_of(owner))
      std::ranges::move(invariants_of_arguments(file, *method, classes_),
                        std::back_inserter(start.assumed));
  if (callees == Callees::as_wanted) {
    auto contracts =
        callee_contracts(contracted_, contracts_of(owner), classes_, wanted_.by_contract);
    if (!contracts) return Failure{contracts.error()};
    start.by_contract = std::move(contracts).value();
  }
  if (start.facts == nullptr) {
    if (entry_of_facts_ != start.entry)
      entry_facts_ = lower::facts_for(classes_, start, wanted_.budget.until(end_));
    has_given_up_ |= entry_facts_->has_given_up();
    entry_of_facts_ = start.entry;
    start.facts = entry_facts_.get();
  }
  const lower::Demand late{{Deadline::value_type{}}};
  lower::Demand within = has_given_up_ ? late : demand;
  // All programs of a run have the same input classes, whatever share of the work their search gets.
  within.budget.account = wanted_.budget.account;
  auto lowered = lower::lower_on_demand(classes_, std::move(start), within);
  if (!lowered) return lowered;
  lower::OnDemand made = std::move(lowered).value();
  const lower::JavaNames& names = made.lowered.names;
  made.lowered.program.entry_called = shown_method(names.entry_method, names.entry_owner);
  return made;
}

bool JavaSubject::has_objects() { return lower::has_objects(classes_, name_); }

bool JavaSubject::turn_to(const std::string& of_class) {
  std::string wanted = of_class;
  std::ranges::replace(wanted, '.', '/');
  std::vector<std::string> known{wanted, name_ + "$" + wanted};
  for (const std::string& name : beside_) {
    std::string plain = name;
    std::ranges::replace(plain, '$', '/');
    if (plain == wanted || plain.ends_with("/" + wanted) || name.ends_with("/" + wanted) ||
        name.ends_with("$" + wanted))
      known.push_back(name);
  }
  const auto at = std::ranges::find_if(known, [&](const std::string& name) {
    const auto found = classes_.find(name);
    return found && found.value() != nullptr;
  });
  if (at != known.end()) name_ = *at;
  return at != known.end();
}

std::vector<std::string> JavaSubject::classes_of_file() {
  std::vector<std::string> all{name_};
  const auto own = classes_.find(name_);
  if (!own || own.value() == nullptr || classfile::is_of_the_runtime(name_)) return all;
  if (is_named_alone(wanted_, name_)) return all;
  for (const std::string& name : beside_) {
    const auto found = classes_.find(name);
    if (name == name_ || !found || found.value() == nullptr) continue;
    const classfile::ClassFile& file = *found.value();
    const bool is_beside = file.source_file && file.source_file == own.value()->source_file;
    if ((is_beside || name.starts_with(name_ + "$")) &&
        (is_nameable_outside(file) || has_obligations(contracts_of(name), name)))
      all.push_back(name);
  }
  std::sort(all.begin() + 1, all.end());
  return all;
}

/// Its own code does, or that of the classes of its file.
bool JavaSubject::asks_unknowns() {
  std::vector<std::string> own{name_};
  const bool is_source = has_extension(wanted_.program, ".java");
  for (const std::string& name : beside_)
    if (is_source || name.starts_with(name_ + "$")) own.push_back(name);
  return lower::asks_unknowns(classes_, own, java_options(wanted_).unknown);
}

bool JavaSubject::is_symbolic_main() { return has_main(classes_, name_) && asks_unknowns(); }

bool JavaSubject::is_of_invariant(const classfile::ClassFile& c, const classfile::Method& m) const {
  return invariant_methods(classes_, c, wanted_)
      .contains(fmt::format("{}{}", m.name, m.descriptor));
}

std::set<std::string> JavaSubject::helpers_of_invariants() {
  std::set<std::string> all;
  for (const std::string& name : classes_of_file())
    if (const auto found = classes_.find(name); found && found.value() != nullptr)
      for (const std::string& method : invariant_methods(classes_, *found.value(), wanted_))
        if (const std::string simple = method.substr(0, method.find('('));
            !is_kept_invariant(name, simple, wanted_) && !simple.contains('$'))
          all.insert(fmt::format("{}.{}", classfile::java_name(name), simple));
  return all;
}

std::vector<JavaSubject::Method> JavaSubject::methods() {
  std::vector<Method> all;
  if (is_symbolic_main()) return {{std::string(kMain), false}};
  const auto found = classes_.find(name_);
  if (!found || found.value() == nullptr) return all;
  const Contracted* file = contracts_of(name_);
  for (const classfile::Method& m : found.value()->methods) {
    if (!m.code || m.flags.is_synthetic() || is_of_every_enum(*found.value(), m)) continue;
    const EntryRole role = entry_role(file, *found.value(), m, wanted_);
    const bool is_usual = is_nameable_outside(*found.value()) || !has_obligations(file, name_);
    const bool is_callable =
        is_usual && !m.flags.is_private() &&
        (!m.name.starts_with('<') ||
         (java_options(wanted_).all_classes && takes_input(*found.value(), m)) ||
         must_establish(*found.value(), m, wanted_, beside_, classes_));
    if (role == EntryRole::none || (role != EntryRole::obliged && !is_callable)) continue;
    Method one{fmt::format("{}{}", m.name, m.descriptor), !m.flags.is_static()};
    if (is_of_invariant(*found.value(), m)) continue;
    if (role == EntryRole::undeclared) one.missing_in = file->source.name();
    all.push_back(std::move(one));
  }
  return all;
}

}  // namespace heapsum::programs
