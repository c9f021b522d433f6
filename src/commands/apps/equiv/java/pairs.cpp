// SPDX-License-Identifier: Apache-2.0
#include "pairs.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/assumptions/facts.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/call_sites/lambdas.hpp>
#include <heapsum/lower/doubts.hpp>
#include <heapsum/lower/origins.hpp>

#include "bytecode/writer.hpp"
#include "ledger/probes.hpp"

namespace heapsum::equiv {

namespace {

constexpr const char* kStoppedAnalysis =
    "--timeout or an interrupt stopped the analysis of the classes";

constexpr task::Work kWorkOfLowering = 10'000, kWorkOfClass = 300, kWorkOfExpression = 3,
                     kWorkOfWeight = 2;

/// The points-to analysis is quadratic, up to the size at which it leaves classes out.
task::Work work_of_facts(std::size_t classes) {
  const task::Work analysed = std::min<task::Work>(classes, 1500);
  return 5 * analysed * analysed;
}

std::string entry_text(const MemberName& m) {
  return fmt::format("{}.{}{}", classfile::java_name(m.owner), m.name, m.descriptor);
}

/// Makes a reason of an error that is ready to print.
Error as_reason(const std::string& message) {
  constexpr std::string_view kMark = "error: ";
  const std::string line = message.substr(0, message.find('\n'));
  const std::size_t mark = line.find(kMark);
  return {mark == std::string::npos ? line : line.substr(mark + kMark.size())};
}

}  // namespace

/// The class path and the facts of one entry, and its latest lowering.
struct Lowering {
  std::string folder;
  std::shared_ptr<classfile::ClassPath> merged;
  classfile::ClassPath classes;
  classfile::Hierarchy hierarchy{classes,
                                 [](std::string_view) { return std::optional<std::string>(); }};
  std::optional<assumptions::Facts> facts{};
  std::optional<lower::Lowered> lowered{};
  std::map<syntax::MethodId, lower::MethodOrigin> origins{};
  lower::Deferred deferred{};
  std::size_t count = 0;  // of lowerings

  Lowering(std::shared_ptr<classfile::ClassPath> path, std::string of_drivers)
      : folder(std::move(of_drivers)),
        merged(std::move(path)),
        classes(merged->with_overlay(folder + "/lowered")) {}
};

namespace {

class PairBuilder {
 public:
  PairBuilder(const MergedClasses& merged, const JavaEntry& entry, const PairWish& wish)
      : merged_(merged),
        entry_(entry),
        wish_(wish),
        demand_{merged.wanted.budget.until(wish.deadline), wish.extent},
        now_(wish.smaller == nullptr ? nullptr : wish.smaller->java->owner),
        folder_(now_ ? now_->folder
                     : fmt::format("{}/pairs/{}", merged.scratch, merged.folders++)) {}

  Result<Pair, Error> build() {
    if (entry_.driver && !now_) {
      add(*entry_.driver);
      is_written_ &=
          write_class(folder_ + "/jvm", entry_.driver->entry.owner, entry_.driver->for_jvm);
    }
    if (auto wrong = lower_with({})) return Failure{*std::move(wrong)};
    if (!now_->deferred.empty() && !reads_switch()) {
      demand_.extent.instructions.reset();  // only all code shows that the entry reaches no edit
      if (auto wrong = lower_with({})) return Failure{*std::move(wrong)};
    }
    if (const auto reading = unread_state()) {
      add(*reading);
      if (auto wrong = lower_with(reading)) return Failure{*std::move(wrong)};
    }
    for (const auto& [lowered, name] : names().classes)
      if (const auto obstacle = merged_.changes.obstacles.find(name);
          obstacle != merged_.changes.obstacles.end())
        return Failure{
            Error{fmt::format("it uses {}, which cannot be compared", short_name(name))}};
    explain_initialisers();
    JavaPair java = described();
    if (!find_unknown(java))
      return Failure{Error{"the calls of an unknown method cannot be recorded"}};
    describe_methods(java);
    describe_fields(java);
    describe_lambdas(java);
    java.covers_all_calls = covers_all_calls();
    return paired(std::move(java));
  }

 private:
  [[nodiscard]] lower::JavaNames& names() const { return now_->lowered->names; }
  [[nodiscard]] const syntax::Program& program() const { return now_->lowered->program; }

  [[nodiscard]] bool reads_switch() const {
    return std::ranges::any_of(names().fields,
                               [](const auto& f) { return f.second.owner == kSwitch.owner; });
  }

  void add(const Driver& driver) {
    is_written_ &= write_class(folder_ + "/lowered", driver.entry.owner, driver.lowered);
  }

  /// The analysis follows references by itself. An input may also have a subclass that nothing refers to.
  [[nodiscard]] std::vector<std::string> seeds(const MemberName& entry) const {
    std::vector<std::string> all{entry.owner};
    std::set<std::string> seen{entry.owner};
    const auto reach = [&](const std::string& name) {
      if (std::ranges::binary_search(merged_.names, name) && seen.insert(name).second)
        all.push_back(name);
    };
    // NOLINTNEXTLINE(modernize-loop-convert): the loop adds to `all`
    for (std::size_t i = 0; i < all.size(); ++i) {
      // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): a reference would dangle
      const std::string name = all[i];
      if (const classfile::ClassFile* file = now_->hierarchy.find(name).file)
        for (const std::string& other : mentioned_classes(*file)) reach(other);
      if (const auto below = merged_.subtypes.find(name); below != merged_.subtypes.end())
        for (const std::string& other : below->second) reach(other);
    }
    return all;
  }

  std::optional<Error> lower_with(const std::optional<Driver>& reading) {
    if (!is_written_) return Error{"a generated class cannot be written to " + merged_.scratch};
    if (demand_.budget.is_expired()) return Error{kStoppedAnalysis};
    if (!now_) now_ = std::make_shared<Lowering>(merged_.classes, folder_);
    const MemberName& entry = entry_.driver ? entry_.driver->entry : entry_.method;
    lower::Start start{};
    // Lowering takes a main for a first call, whatever its parameters, if it is named without them.
    start.entry = entry_text({entry.owner, entry.name, is_sequence() ? "" : entry.descriptor});
    start.beside = merged_.names;
    start.assumed = merged_.wanted.assumed;
    if (reading) start.assumed.push_back(entry_text(reading->entry));
    start.unfit = syntax::Unfit::nothing;
    start.is_main = entry_.method.name == "<clinit>";
    start.makes_stubs = true;
    start.unknown = java_options(merged_.wanted).unknown;
    start.has_lawful_elements = java_options(merged_.wanted).has_lawful_elements;
    start.named_classes = merged_.wanted.named_classes;
    start.implementations = java_options(merged_.wanted).implementations;
    if (!now_->facts) {
      const std::vector<std::string> analysed = seeds(entry);
      wish_.on_work(kWorkOfClass * analysed.size());
      // The facts of the fields that lowering asks for can cost twice as much again.
      if (wish_.most_work && 3 * work_of_facts(analysed.size()) > *wish_.most_work)
        return Error{kNotLowered};
      now_->facts.emplace(now_->classes, analysed, entry.name, demand_.budget);
      // Classes that pass few objects to each other cost far less than the bound.
      wish_.on_work(std::min<task::Work>(work_of_facts(analysed.size()),
                                         kWorkOfWeight * now_->facts->graph_weight()));
    }
    if (now_->facts->has_given_up()) return Error{kStoppedAnalysis};
    start.facts = &*now_->facts;
    ++now_->count;
    auto lowered = lower::lower_with_origins(now_->classes, start, demand_);
    wish_.on_work(kWorkOfLowering +
                  (lowered ? kWorkOfExpression * lowered.value().lowered.program.exprs.size() : 0));
    if (!lowered)
      return fails_by_options(start) ? Error{lowered.error(), true} : as_reason(lowered.error());
    now_->origins = lowered.value().origins;
    now_->deferred = lowered.value().deferred;
    now_->lowered = std::move(lowered).value().lowered;
    return {};
  }

  /// The entry can be lowered without what the user said of its input.
  bool fails_by_options(lower::Start start) {
    const std::vector<std::string>& given = merged_.wanted.assumed;
    if (given.empty() && start.implementations.empty()) return false;
    start.assumed.erase(start.assumed.begin(), start.assumed.begin() + std::ssize(given));
    start.implementations.clear();
    return static_cast<bool>(lower::lower_with_origins(now_->classes, start, demand_));
  }

  /// An initializer that reads kSwitch is one that changed.
  void explain_initialisers() {
    const classfile::Field& flag = now_->hierarchy.find(kSwitch.owner).file->fields.front();
    for (const auto& [lowered, of] : names().classes) {
      if (names().assumed.empty() || !std::ranges::binary_search(merged_.names, of)) continue;
      for (const assumptions::InitialiserDoubt& doubt : now_->facts->doubts_of_initialiser(of))
        if (doubt.fields.contains(&flag))
          std::ranges::replace(names().assumed, doubt.sentence,
                               fmt::format("the initializer of {} differs between the versions, "
                                           "and an earlier run of it was not checked",
                                           classfile::java_name(of)));
    }
  }

  /// Returns the fields that the lowered methods, initializers aside, access with the instruction.
  [[nodiscard]] std::set<assumptions::FieldName> accessed(classfile::Opcode op) const {
    std::set<assumptions::FieldName> all;
    for (const auto& [lowered, name] : names().classes) {
      const classfile::ClassFile* file = now_->hierarchy.find(name).file;
      if (file == nullptr) continue;
      for (const classfile::Method& m : file->methods) {
        if (!names().reached.contains(&m) || m.name == "<clinit>") continue;
        for (const classfile::Instruction& i : m.code->instructions) {
          if (i.opcode != op) continue;
          const classfile::FieldRef& ref = field_of(*file, i);
          if (const auto place =
                  now_->hierarchy.field(std::string(ref.owner.name), ref.name, ref.descriptor))
            all.insert({place->owner->name, place->field});
        }
      }
    }
    return all;
  }

  [[nodiscard]] bool is_sequence() const { return entry_.driver && entry_.driver->sequence; }

  [[nodiscard]] bool calls_of_object(std::string_view method) const {
    return std::ranges::any_of(now_->origins, [&](const auto& one) {
      return one.second.owner == "java/lang/Object" && one.second.name == method;
    });
  }

  /// Returns the instance fields that the program declares in the class and its superclasses.
  [[nodiscard]] std::vector<assumptions::FieldName> own_fields(const std::string& of) const {
    std::vector<assumptions::FieldName> all;
    for (const classfile::Klass* above : now_->hierarchy.above_of(of))
      if (above->file != nullptr && !classfile::is_of_the_runtime(above->name))
        for (const classfile::Field& f : above->file->fields)
          if (!f.flags.is_static()) all.push_back({above->name, &f});
    return all;
  }

  /// Returns the fields that matter although no instruction may name them: `clone` copies all, and an Object of the input may
  /// be a value with an `equals` of its own, for which Integer stands.
  [[nodiscard]] std::set<MemberName> implied_fields() const {
    std::set<MemberName> all;
    if ((calls_of_object("equals") || calls_of_object("hashCode")) && !takes_only_values())
      all.insert({"java/lang/Integer", "value", "I"});
    if (!calls_of_object("clone")) return all;
    for (const auto& [lowered, name] : names().classes)
      if (now_->hierarchy.is_below(name, "java/lang/Cloneable"))
        for (const assumptions::FieldName& f : own_fields(name))
          all.insert({f.owner, std::string(f.field->name), std::string(f.field->descriptor)});
    return all;
  }

  /// Lowering takes static state that nothing reads to be as its initializer left it. Then a version that resets it would
  /// seem to be like one that does not.
  [[nodiscard]] std::optional<Driver> unread_state() const {
    using classfile::Opcode;
    const auto name_of = [](const assumptions::FieldName& f) {
      return MemberName{f.owner, std::string(f.field->name), std::string(f.field->descriptor)};
    };
    std::set<MemberName> statics, of_objects = implied_fields();
    const auto roots = accessed(Opcode::getstatic), read = accessed(Opcode::getfield);
    for (const assumptions::FieldName& f : accessed(Opcode::putstatic))
      if (!roots.contains(f) && !(is_sequence() && f.owner == entry_.driver->entry.owner) &&
          !now_->facts->state_of(f).cells.empty())
        statics.insert(name_of(f));
    for (const assumptions::FieldName& f : accessed(Opcode::putfield)) {
      const auto changes_it = [&](const assumptions::FieldName& root) {
        const assumptions::StaticState& state = now_->facts->state_of(root);
        return state.doubts.contains(f.field) ||
               std::ranges::any_of(state.cells,
                                   [&](const auto& cell) { return cell.path.back() == f; });
      };
      if (!read.contains(f) && std::ranges::any_of(roots, changes_it))
        of_objects.insert(name_of(f));
    }
    if (statics.empty() && of_objects.empty()) return {};
    return reading_driver(now_->count, statics, of_objects);
  }

  [[nodiscard]] bool is_compared_static(const FieldName& name) const {
    const classfile::ClassFile* file = now_->hierarchy.find(name.first).file;
    if (file == nullptr || classfile::is_of_the_runtime(name.first) ||
        merged_.one_sided.contains(name.first))
      return false;
    return std::ranges::any_of(file->fields, [&](const classfile::Field& f) {
      return f.name == name.second && f.flags.is_static() && !f.flags.is_synthetic();
    });
  }

  [[nodiscard]] bool is_variable(const FieldName& name) const {
    const classfile::ClassFile* file = now_->hierarchy.find(name.first).file;
    if (file == nullptr || classfile::is_of_the_runtime(name.first)) return false;
    return std::ranges::any_of(file->fields, [&](const classfile::Field& f) {
      const bool is_value =
          !f.type.is_reference() || f.descriptor == "Ljava/lang/String;" || f.flags.is_enum();
      return f.name == name.second && f.flags.is_static() && !f.flags.is_synthetic() &&
             !(f.flags.is_final() && is_value);
    });
  }

  /// The arguments can hold no object of the program.
  [[nodiscard]] bool takes_only_values() const {
    const auto type = classfile::parse_method_descriptor(names().entry_descriptor);
    return !program().has_this() && names().entry_method != "<init>" &&
           std::ranges::all_of(type->parameters, [](const classfile::FieldType& p) {
             return p.class_name.empty() || p.class_name == classfile::kString;
           });
  }

  [[nodiscard]] JavaPair described() const {
    JavaPair java{.driver = entry_.driver ? folder_ + "/jvm" : "",
                  .uncompared = merged_.changes.one_sided,
                  .owner = now_};
    java.lengths = programs::lengths_in(now_->classes, names().entry_owner,
                                        names().entry_method + names().entry_descriptor);
    for (const auto& [lowered, field] : names().fields) {
      const FieldName name{field.owner, field.name};
      if (is_variable(name)) java.variables.insert(name);
      if (!java.uncompared.contains(name)) {
        if (is_compared_static(name)) java.statics.insert(name);
      } else if (!is_compared_static(name) && !is_among(merged_.ignored, name) &&
                 !merged_.changes.unread.contains(name)) {
        java.reshaped.insert(field.owner);
        for (const auto& [above, below] : merged_.subtypes)
          if (above == field.owner) java.reshaped.insert(below.begin(), below.end());
      }
    }
    java.has_input_of_reshaped_class =
        !java.reshaped.empty() && !is_sequence() && !takes_only_values();
    java.reconstructed = merged_.reconstructed;
    if (!is_sequence()) return java;
    for (const FieldName& field : merged_.reconstructed)
      if (entry_.opaque.contains(field.first)) java.uncompared.insert(field);
    java.sequence = entry_.driver->sequence;
    java.driven = java.sequence->holder;
    for (const assumptions::FieldName& f : own_fields(entry_.method.owner))
      if (f.field->flags.is_private() && f.field->type.is_reference())
        java.hidden.emplace(f.owner, f.field->name);
    java.sequence->unobserved = java.uncompared;
    java.sequence->unobserved.insert(java.hidden.begin(), java.hidden.end());
    return java;
  }

  /// The caller's own subclass of a stream, or its override of an empty hook, would see the call. A stream turns other
  /// objects into text, and passes that on to a method that is observed.
  static bool is_observed(const classfile::ClassFile& file, const classfile::Method& m) {
    if (!m.code || m.flags.is_static() || m.name == "<init>" ||
        !(m.flags.is_public() || m.flags.is_protected()))
      return false;
    if (file.name.starts_with("java/io/"))
      return std::ranges::all_of(m.type->parameters, [](const classfile::FieldType& p) {
        return p.class_name.empty() || p.class_name == classfile::kString;
      });
    return m.code->instructions.size() == 1 && !classfile::is_of_the_runtime(file.name) &&
           (!file.interfaces.empty() || (!m.flags.is_final() && !file.flags.is_final()));
  }

  void describe_methods(JavaPair& java) const {
    for (const auto& [id, origin] : now_->origins) {
      if (origin.owner == "java/lang/HeapsumLocale" && origin.name == "use")
        java.observed.insert(id);
      const auto place = now_->hierarchy.method(origin.owner, origin.name, origin.descriptor);
      if (!place || place->owner->file == nullptr) continue;
      if (std::ranges::count(java.unknown, id) > 0) {
        if (origin.owner.starts_with("java/lang/") && origin.owner.ends_with("Math"))
          java.inexact.insert(id);
        continue;
      }
      const MemberName name = unmerged({origin.owner, origin.name, origin.descriptor});
      if (const auto changed = merged_.changed.find(name);
          changed != merged_.changed.end() && place->method->code)
        java.probes.merge(add_probes(now_->lowered->program,
                                     {changed->second, *place->owner->file, *place->method, id}));
      else if (is_observed(*place->owner->file, *place->method) &&
               !std::holds_alternative<syntax::Unsupported>(program()[program()[id].body].node))
        java.observed.insert(id);
    }
  }

  void describe_fields(JavaPair& java) {
    constexpr std::int32_t kLongestFixed = 1024;
    const auto add_length = [&](std::int32_t n) {
      if (n > assumptions::kLongestInputArray && n <= kLongestFixed)
        java.fixed_lengths.insert(static_cast<std::uint32_t>(n));
    };
    for (const assumptions::FieldName& f : accessed(classfile::Opcode::getstatic))
      for (const assumptions::Cell& cell : now_->facts->state_of(f).cells) add_length(cell.length);
    for (const assumptions::FieldName& f : accessed(classfile::Opcode::getfield)) {
      const assumptions::FieldFacts& known = now_->facts->of(f);
      for (const assumptions::Fact& fact : known.facts)
        if (const auto* among = std::get_if<assumptions::LengthAmong>(&fact.predicate);
            among != nullptr && !is_sequence())
          std::ranges::for_each(among->lengths, add_length);
      if (!known.is_unmodelled || !(is_sequence() || program().has_this()) || entry_.two ||
          !now_->hierarchy.is_below(entry_.method.owner, f.owner))
        continue;
      const std::string doubt = lower::unmodelled_contents(f.owner, f.field->name);
      if (std::erase(names().assumed, doubt) > 0 && !is_sequence()) java.unbuilt.insert(doubt);
    }
  }

  /// Returns the name that a method of a merged class has in its version.
  static MemberName unmerged(MemberName name) {
    if (name.name.ends_with("$old") || name.name.ends_with("$new"))
      name.name.resize(name.name.rfind('$'));
    return name;
  }

  [[nodiscard]] bool may_differ(const classfile::LambdaSite& site) const {
    const auto types = classfile::lambda_types(site);
    const auto* known = std::get_if<classfile::LambdaTypes>(&types);
    return known == nullptr ||
           merged_.of_changed_lambdas.contains(unmerged(named_by(*known->target)));
  }

  void describe_lambdas(JavaPair& java) const {
    for (const auto& [lowered, name] : names().classes) {
      const std::string host(lower::host_of_lambda(name));
      if (!std::ranges::binary_search(merged_.names, host)) continue;
      const classfile::ClassFile& file = *now_->hierarchy.find(host).file;
      for (const classfile::Method& m : file.methods) {
        if (!m.code) continue;
        for (const classfile::Instruction& i : m.code->instructions)
          if (i.opcode == classfile::Opcode::invokedynamic &&
              classfile::lambda_site(file, m, i).name == name)
            java.lambdas[name] = {
                {host, std::get<classfile::PoolOperand>(i.operand).constant.index()},
                may_differ(classfile::lambda_site(file, m, i))};
      }
    }
  }

  /// A caller may pass a lambda of its own, or call during an initializer, and a `main` is taken for the first call.
  [[nodiscard]] bool covers_all_calls() const {
    return !entry_.driver && entry_.method.name != "main" && names().unknown.empty() &&
           names().lambdas.empty() &&
           std::ranges::none_of(names().reached, [&](const classfile::Method* m) {
             return (m->name == entry_.method.name && now_->facts->runs_in_initialiser(*m)) ||
                    std::ranges::count(m->code->instructions, classfile::Opcode::invokeinterface,
                                       &classfile::Instruction::opcode) > 0;
           });
  }

  /// A method's lowered name begins with its Java name. Recording a few more methods does no harm.
  bool find_unknown(JavaPair& java) const {
    std::set<syntax::MethodId> all;
    for (const lower::JavaNames::Unknown& u : names().unknown) {
      if (u.descriptor.starts_with("()") && classfile::is_of_the_runtime(u.owner)) continue;
      bool is_found = false;
      for (std::size_t i = 0; i < program().methods.size(); ++i) {
        const syntax::Method& m = program().methods[i];
        const auto owner = names().classes.find(program()[m.owner].name);
        if (owner == names().classes.end() || owner->second != u.owner ||
            !lower::may_be_lowered_as(u.method, m.name))
          continue;
        all.emplace(i);
        is_found = true;
      }
      if (!is_found) return false;
    }
    java.unknown.assign(all.begin(), all.end());
    return true;
  }

  /// Returns the reads of kSwitch, and takes its name away.
  std::vector<syntax::ExprId> take_switches() {
    std::vector<syntax::ExprId> all;
    const auto named = std::ranges::find_if(
        names().fields, [](const auto& f) { return f.second.owner == kSwitch.owner; });
    if (named == names().fields.end()) return all;
    const std::string lowered = named->first.first + "." + named->first.second;
    for (std::size_t i = 0; i < program().exprs.size(); ++i)
      if (const auto* read = std::get_if<syntax::ReadField>(&program().exprs[i].node);
          read != nullptr && read->of_class &&
          program()[*program().statics].fields[read->slot.index()].name == lowered)
        all.emplace_back(i);
    names().fields.erase(named);
    const std::string shown = classfile::java_name(kSwitch.owner);
    std::erase_if(names().grounds.proved, [&](const auto& fact) { return fact.of == shown; });
    return all;
  }

  Pair paired(JavaPair java) {
    const std::vector<syntax::ExprId> switches = take_switches();
    java.reaches_change =
        !switches.empty() || !now_->lowered->unsupported.empty() ||
        std::ranges::any_of(java.lambdas, [](const auto& l) { return l.second.may_differ; });
    programs::Target both{.program = std::move(now_->lowered->program)};
    programs::JavaOrigin& origin = as_java(both);
    origin = {std::move(names()), now_->lowered->printing, {}, now_->deferred};
    both.purpose = programs::Purpose::judge;
    for (std::size_t i = 0; i < merged_.wanted.assumed.size(); ++i)
      if (std::ranges::count(both.program.unfit, i) == 0)
        both.assumed.push_back(merged_.wanted.assumed[i]);
    if (entry_.method.name == "<init>")
      both.program.entry_called =
          entry_.method.owner.substr(entry_.method.owner.find_last_of("/$") + 1);
    java.after = origin.names.value();
    if (entry_.two) {
      both.program.entry_called = origin.names->entry_method = entry_.two->before.name;
      java.after.entry_method = entry_.two->after.name;
      if (java.after.entry_is_static) java.after.entry_owner = entry_.two->after.owner;
    }
    Pair pair = split(std::move(both), switches);
    pair.java = std::move(java);
    if (entry_.driver) pair.call = entry_.driver->call;
    return pair;
  }

  const MergedClasses& merged_;
  const JavaEntry& entry_;
  const PairWish& wish_;
  lower::Demand demand_;
  std::shared_ptr<Lowering> now_;
  std::string folder_;
  bool is_written_ = true;
};

}  // namespace

Result<Pair, Error> java_pair(const MergedClasses& merged, const JavaEntry& entry,
                              const PairWish& wish) {
  return PairBuilder(merged, entry, wish).build();
}

}  // namespace heapsum::equiv
