// SPDX-License-Identifier: Apache-2.0
#include <heapsum/blame/labels.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/callers/judge.hpp>
#include <heapsum/callers/protocol.hpp>
#include <heapsum/callers/writers.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/lower/origin.hpp>

#include "argument_flow.hpp"
#include "constant_limits.hpp"
#include "endless_loops.hpp"
#include "expectations.hpp"
#include "outline.hpp"
#include "own_values.hpp"

namespace heapsum::blame {

using classfile::ClassFile;
using classfile::Method;
using report::Cause;

namespace {

constexpr std::size_t kMostSupertypes = 64;
// Declaring one of these says nothing about a particular run-time exception.
constexpr auto kVague =
    std::to_array<std::string_view>({"Throwable", "Exception", "RuntimeException", "Error"});
// The JDK's signals that an operation is not possible now.
constexpr auto kRefusals = std::to_array<std::string_view>(
    {"NoSuchElementException", "EmptyStackException", "IllegalStateException",
     "IllegalMonitorStateException", "UnsupportedOperationException", "BufferOverflowException",
     "BufferUnderflowException"});
constexpr auto kChecks = std::to_array<std::string_view>(
    {"requireNonNull", "requireNonNullElse", "requireNonNullElseGet", "checkIndex",
     "checkFromToIndex", "checkFromIndexSize"});

std::string_view simple_name(std::string_view internal_name) {
  return internal_name.substr(internal_name.find_last_of("/$") + 1);
}

bool is_of_program(const Cause::Frame& frame) {
  return frame.is_users || !classfile::is_of_the_runtime(frame.owner);
}

bool is_or_else_throw(const Cause::Frame& frame) {
  return frame.owner.starts_with("java/util/Optional") &&
         lower::stem_of_name(frame.method) == "orElseThrow";
}

bool has_line(const Method& m, std::uint32_t line) {
  return m.code && std::ranges::count(m.code->line_numbers, line, &classfile::LineNumber::line) > 0;
}

}  // namespace

/// The class files and sources.
class Labeller::Code {
 public:
  Code(classfile::ClassPath& classes, Sources sources, std::string encoding)
      : classes_(classes), sources_(std::move(sources)), encoding_(std::move(encoding)) {}

  classfile::ClassPath& classes() { return classes_; }

  const ClassFile* find(std::string_view name) {
    const auto found = classes_.find(name);
    return found ? found.value() : nullptr;
  }

  const Method* method(const Cause::Frame& frame) {
    const ClassFile* c = find(frame.owner);
    if (c == nullptr) return nullptr;
    const auto rank = [&](const Method& m) {
      return std::pair(has_line(m, frame.line), m.name.size());
    };
    const Method* best = nullptr;
    for (const Method& m : c->methods)
      if ((m.name == frame.method || lower::may_be_lowered_as(m.name, frame.method)) &&
          (best == nullptr || rank(m) > rank(*best)))
        best = &m;
    return best;
  }

  /// The class itself comes first.
  std::vector<std::string_view> supertypes(std::string_view name) {
    std::vector<std::string_view> all{name};
    for (std::size_t i = 0; i < all.size() && i < kMostSupertypes; ++i)
      if (const ClassFile* c = find(all[i])) {
        if (c->super_name) all.push_back(*c->super_name);
        all.insert(all.end(), c->interfaces.begin(), c->interfaces.end());
      }
    return all;
  }

  /// Returns null if the source is not there.
  const Outline* outline(std::string_view owner) {
    const std::string path = sources_(std::string(owner));
    const std::lock_guard lock(mutex_);
    const auto [at, is_new] = outlines_.try_emplace(path);
    std::error_code missing;
    if (is_new && std::filesystem::is_regular_file(path, missing))
      if (const auto text = read_text_file(path, TextKind::java, encoding_))
        at->second.emplace(text.value());
    return at->second ? &*at->second : nullptr;
  }

 private:
  classfile::ClassPath& classes_;
  Sources sources_;
  std::string encoding_;
  std::mutex mutex_{};
  std::map<std::string, std::optional<Outline>> outlines_{};
};

/// The reasons why one failure is the method's way to reject its input.
class Labeller::Rules {
 public:
  Rules(Code& code, const Cause& cause) : code_(code), cause_(cause) {
    for (const std::string_view name : code.supertypes(cause.thrown))
      thrown_.push_back(simple_name(name));
    for (const Cause::Frame& frame : cause.stack)
      if (frame.is_users)
        own_.push_back(&frame);
      else if (own_.empty())
        callee_ = &frame;
    if (own_.empty()) return;
    entry_ = code.method(*own_.back());
    has_source_ = code.outline(own_.back()->owner) != nullptr;
    if (is_deliberate()) return;
    lines_ = own_lines();
    flow_ = argument_flow(code.classes(), lines_, thrown_.front());
  }

  [[nodiscard]] const ArgumentFlow& flow() const { return flow_; }

  /// Empty if the method is to blame for a loop that does not end.
  [[nodiscard]] std::string_view excuse_of_loop() const {
    return excuse_of_endless_run(code_.classes(), lines_, callee_ != nullptr);
  }

  /// Empty if the failure is not a rejection.
  [[nodiscard]] std::string_view rejection() const {
    if (cause_.thrown.empty()) return {};
    if (is("AssertionError") || is("VirtualMachineError") || fails_on_empty_container()) return {};
    if (own_.empty())
      return cause_.is_by_throw && !cause_.stack.empty() ? "a refusal of an inherited method" : "";
    if (is_deliberate()) return "a deliberate throw";
    if (is_by_helper()) return "a precondition check of the JDK";
    if (lacks_standard_input()) return "standard input that is missing";
    if (is("NullPointerException") || is_of_own_value()) return {};
    if (!is("RuntimeException") && !is("Error")) return "a declared exception";
    // Where the code has its own check, the documentation means that, and not an overrun behind it.
    const bool is_overrun =
        !cause_.is_by_throw || (is("IndexOutOfBoundsException") && !is_delegation());
    if (!is_overrun || !has_explicit_check()) {
      if (is_declared()) return "a declared exception";
      if (is_documented()) return "a documented exception";
    }
    if (has_no_input() && !is_delegation()) return {};
    if (is("IndexOutOfBoundsException") || is("NegativeArraySizeException")) return bad_index();
    if (is("ClassCastException") || is("ArrayStoreException")) return bad_type();
    return cause_.is_by_throw ? refusal_by_jdk() : "";
  }

  [[nodiscard]] callers::Throw::By thrower() const {
    using enum callers::Throw::By;
    if (!cause_.is_by_throw) return jvm;
    const auto own = std::ranges::find_if(cause_.stack, is_of_program);
    if (own == cause_.stack.end()) return jdk;
    if (own == cause_.stack.begin()) return program;
    const Cause::Frame& callee = *std::prev(own);
    const bool is_check =
        callee.owner == "java/util/Objects" &&
        (lower::stem_of_name(callee.method).starts_with("check") || !cause_.null_arguments.empty());
    return is_check || is_or_else_throw(callee) ? program : jdk;
  }

  /// The iterator says that its caller has broken the protocol, which these calls keep. It may throw anything else because of
  /// its data, and a class without a source may document that. It may also document a state that the writers refuse.
  [[nodiscard]] bool breaks_plain_loop(callers::Calls calls) const {
    if (calls.empty() || !has_source_) return false;
    const Method* called = code_.method(cause_.stack.back());
    if (called == nullptr) return false;
    const bool removes = callers::iterator_call(*called) == callers::IteratorCall::removes;
    if (!is("ConcurrentModificationException") && !is("NoSuchElementException") &&
        !(removes && is("IllegalStateException")))
      return false;
    if (callers::has_refusal_of_writer(calls)) {
      if (is_named_by_author()) return false;
      calls.erase(calls.end() - 2);
    }
    classfile::Hierarchy hierarchy(code_.classes(), analysis::no_built_in);
    return callers::ends_in_plain_loop(hierarchy, calls, called->name);
  }

  /// The iterator rejects its data by a documented throw of its own. The other exceptions speak of its position.
  [[nodiscard]] bool rejects_data_in_loop() const {
    const Method* called = cause_.stack.empty() ? nullptr : code_.method(cause_.stack.back());
    return called != nullptr && callers::iterator_call(*called) != callers::IteratorCall::removes &&
           thrower() == callers::Throw::By::program && is_named_by_author() &&
           !is("ConcurrentModificationException") && !is("NoSuchElementException") &&
           !is("IllegalStateException") && !is("IndexOutOfBoundsException");
  }

  [[nodiscard]] bool is_named_by_author() const {
    return !own_.empty() &&
           ((!is("RuntimeException") && !is("Error")) || is_declared() || is_documented());
  }

  [[nodiscard]] bool needs_null() const {
    if (is("NullPointerException") &&
        ((cause_.is_plain && flow_.is_element) || lacks_setter_call()))
      return true;
    if (!cause_.null_arguments.empty() && !cause_.is_plain && is_of_own_value()) return false;
    return std::ranges::any_of(cause_.null_arguments, [&](std::size_t parameter) {
      return entry_ == nullptr || !callers::is_nullable(*entry_, parameter);
    });
  }

 private:
  using Flow = ArgumentFlow::Kind;

  [[nodiscard]] bool fails_on_empty_container() const {
    const bool lacks_element = is("NoSuchElementException") || is("EmptyStackException") ||
                               (is("IndexOutOfBoundsException") && is_delegation());
    return lacks_element && entry_ != nullptr &&
           callers::must_accept_empty(entry_->name, entry_->descriptor);
  }
  /// The program has chosen the exception.
  [[nodiscard]] bool is_deliberate() const {
    return cause_.is_by_throw && (is_of_program(cause_.stack.front()) || has_supplied_exception());
  }
  /// Without a supplier, orElseThrow is only another name for get.
  [[nodiscard]] bool has_supplied_exception() const {
    if (callee_ == nullptr || !is_or_else_throw(*callee_)) return false;
    const Cause::Frame& at = *own_.front();
    const Method* m = code_.method(at);
    if (m == nullptr || !m->code) return false;
    const ClassFile& c = *code_.find(at.owner);
    return !is("NoSuchElementException") ||
           std::ranges::none_of(m->code->instructions, [&](const classfile::Instruction& i) {
             return i.opcode == classfile::Opcode::invokevirtual &&
                    called(c, i).name == "orElseThrow" && called(c, i).type->parameters.empty() &&
                    m->code->line_of(i.pc).value_or(0) == at.line;
           });
  }
  /// No caller has supplied the value that was cast or dereferenced.
  [[nodiscard]] bool is_of_own_value() const {
    const bool is_cast = is("ClassCastException");
    if (lines_.empty() || cause_.is_by_throw || (!is_cast && !is("NullPointerException")))
      return false;
    std::vector<const ClassFile*> types;
    for (const std::string_view name : code_.supertypes(own_.back()->owner))
      if (const ClassFile* c = code_.find(name)) types.push_back(c);
    const OwnValues own(code_.classes(), lines_, std::move(types), flow_);
    return is_cast ? own.has_cast() : own.has_link();
  }
  /// The entry has neither a receiver nor a parameter, so there is nothing that it could reject.
  [[nodiscard]] bool has_no_input() const {
    return entry_ != nullptr && entry_->type->parameters.empty() &&
           (entry_->flags.is_static() || entry_->name == "<init>");
  }
  /// The caller chooses the class of no object.
  [[nodiscard]] bool has_only_text_and_numbers() const {
    return entry_ != nullptr && (entry_->flags.is_static() || entry_->name == "<init>") &&
           std::ranges::all_of(entry_->type->parameters, [](const classfile::FieldType& type) {
             return type.class_name.empty() || type.class_name == classfile::kString;
           });
  }
  [[nodiscard]] bool is_in_main() const {
    return lines_.size() == 1 && lines_[0].method->name == "main" &&
           lines_[0].method->descriptor == "([Ljava/lang/String;)V";
  }
  [[nodiscard]] bool lacks_standard_input() const {
    const bool is_at_end =
        is("NoSuchElementException")
            ? callee_ != nullptr && callee_->owner == "java/util/Scanner"
            : is("NullPointerException") && !lines_.empty() && reads_line(lines_.front());
    return is_at_end && std::ranges::any_of(lines_, reads_standard_input);
  }
  [[nodiscard]] bool is_from_numbers_alone() const {
    return flow_.from_number != Flow::none && flow_.from_object == Flow::none;
  }
  [[nodiscard]] bool is(std::string_view name) const {
    return std::ranges::count(thrown_, name) > 0;
  }
  [[nodiscard]] bool is_covered_by(std::string_view name) const {
    return is(name) && std::ranges::count(kVague, name) == 0;
  }
  [[nodiscard]] std::string_view entry_name() const { return entry_ ? entry_->name : ""; }
  [[nodiscard]] std::string_view callee_name() const {
    const Method* m = callee_ ? code_.method(*callee_) : nullptr;
    return m ? m->name : "";
  }

  /// Such classes say in prose which setters must be called before their objects are used. Object's methods must work anyway.
  [[nodiscard]] bool lacks_setter_call() const {
    if (has_source_ || lines_.empty()) return false;
    const std::string_view name = lines_.front().method->name;
    return name != "equals" && name != "hashCode" && name != "toString" &&
           lacks_earlier_call(code_.classes(), lines_.front(), cause_.filled_fields);
  }

  [[nodiscard]] std::vector<CodeLine> own_lines() const {
    std::vector<CodeLine> all;
    std::string_view callee = callee_name();
    for (const Cause::Frame* frame = own_.front(); frame <= own_.back(); ++frame) {
      const Method* m = code_.method(*frame);
      if (m == nullptr || !m->code) continue;
      all.push_back({code_.find(frame->owner), m, frame->line, std::exchange(callee, m->name),
                     frame->instruction});
    }
    return all;
  }

  /// The method stands for the JDK's: it has the same name, or returns the result as it is.
  [[nodiscard]] bool is_delegation() const {
    return callee_ != nullptr && (flow_.is_returned || entry_name() == callee_name());
  }

  /// javac compiles the dereference in `a.new B()` and `a::m` to `dup`, a call of requireNonNull, and `pop`.
  [[nodiscard]] bool is_null_check_of_javac() const {
    if (lines_.empty() || callee_name() != "requireNonNull") return false;
    const CodeLine& at = lines_.front();
    std::vector<const classfile::Instruction*> calls = suspects_in(at);
    std::erase_if(calls, [&](const classfile::Instruction* i) {
      return i->opcode != classfile::Opcode::invokestatic || called(*at.file, *i).name != at.callee;
    });
    // A call follows its argument, and is not the last instruction.
    return !calls.empty() && std::ranges::all_of(calls, [](const classfile::Instruction* i) {
      return std::prev(i)->opcode == classfile::Opcode::dup &&
             std::next(i)->opcode == classfile::Opcode::pop;
    });
  }

  [[nodiscard]] bool is_by_helper() const {
    if (callee_ == nullptr || is_null_check_of_javac()) return false;
    const Method* thrower = code_.method(cause_.stack.front());
    return (callee_->owner == "java/util/Objects" &&
            std::ranges::count(kChecks, callee_name()) > 0) ||
           (thrower != nullptr && thrower->name.ends_with("Exact")) ||
           callee_name().ends_with("Exact");
  }

  /// The entry, or a method that it calls, throws such an exception itself.
  [[nodiscard]] bool has_explicit_check() const {
    const auto throws_it = [&](const ClassFile& c, const Method* m) {
      return m != nullptr && std::ranges::any_of(m->code->instructions, [&](const auto& i) {
               return i.opcode == classfile::Opcode::new_ &&
                      is_covered_by(
                          simple_name(classfile::constant_of<classfile::ClassConstant>(c, i).name));
             });
    };
    if (entry_ == nullptr || !entry_->code) return false;
    const ClassFile& c = *code_.find(own_.back()->owner);
    return throws_it(c, entry_) ||
           std::ranges::any_of(entry_->code->instructions, [&](const auto& i) {
             if (!classfile::is_call(i.opcode)) return false;
             if (called(c, i).owner.name == "java/util/Objects" &&
                 called(c, i).name.starts_with("check"))
               return is("IndexOutOfBoundsException");
             // A method with a result is a check only if it returns the number that it has tested.
             if (called(c, i).type->returns && !called(c, i).descriptor.ends_with(")I"))
               return false;
             classfile::Hierarchy hierarchy(code_.classes(), analysis::no_built_in);
             const auto callee = analysis::direct_target(hierarchy, called(c, i));
             return callee && throws_it(*callee->owner->file, callee->method);
           });
  }

  [[nodiscard]] bool is_declared() const {
    return std::ranges::any_of(own_, [&](const Cause::Frame* frame) {
      const Method* m = code_.method(*frame);
      return m != nullptr && std::ranges::any_of(m->exceptions, [&](std::string_view name) {
               return is_covered_by(simple_name(name));
             });
    });
  }

  /// java.util.List documents the exception for every method whose first parameter is an int.
  [[nodiscard]] bool implements_list_access() const {
    const ClassFile* list = code_.find("java/util/List");
    return entry_ != nullptr && list != nullptr && entry_->descriptor.starts_with("(I") &&
           std::ranges::count(code_.supertypes(own_.back()->owner), list->name) > 0 &&
           std::ranges::count(list->methods, entry_->name, &Method::name) > 0;
  }

  /// Only the entry's documentation counts: a caller of a method that documents an exception has to avoid it.
  [[nodiscard]] bool is_documented() const {
    const Cause::Frame& entry = *own_.back();
    if (is("IndexOutOfBoundsException") && flow_.from_number != Flow::none &&
        implements_list_access())
      return true;
    if (!has_source_) return false;
    std::set<std::string> names = code_.outline(entry.owner)->documented_at(entry.line);
    for (const std::string_view type : code_.supertypes(entry.owner))
      if (const Outline* above = type == entry.owner ? nullptr : code_.outline(type))
        names.merge(above->documented_for(entry_name()));
    return std::ranges::any_of(names, [&](const std::string& name) { return is_covered_by(name); });
  }

  [[nodiscard]] std::string_view bad_index() const {
    if (flow_.from_number == Flow::direct && !flow_.is_checked)
      return "an index or size that is passed on as it is";
    if (is("NegativeArraySizeException") && is_from_numbers_alone())
      return "a negative or huge size";
    if (flow_.is_callers_position && flow_.from_object != Flow::computed)
      return "a position from the arguments that the code does not limit";
    if (flow_.is_int_element && !flow_.is_checked_element && !flow_.is_checked &&
        (callee_ == nullptr || callee_name() == "get"))
      return "an element of an argument that is used as an index as it is";
    if (!cause_.is_by_throw && !flow_.is_checked && expects_matrix_size(lines_))
      return "a matrix whose size the code takes for granted";
    if (!cause_.is_by_throw && expects_fitting_arguments(code_.classes(), lines_, flow_))
      return "arrays and positions that the caller has to fit to each other";
    if (!cause_.is_by_throw && is_in_main() && indexes_unmeasured_parameter(lines_.front()))
      return "a missing command-line argument";
    if (flow_.from_number != Flow::none && !has_source_)
      return "an index or size from the arguments, in code without a source";
    if (!cause_.is_by_throw && !has_source_ && expects_array_length(lines_))
      return "an array that is too short, in code without a source";
    if (!has_source_ && callee_ != nullptr && callee_->owner.starts_with("java/nio/"))
      return "a buffer that is too short, in code without a source";
    if (cause_.is_by_throw && !has_source_ && is_delegation() &&
        (callee_->owner.starts_with("java/util/") || flow_.from_object == Flow::direct))
      return "a refusal of the JDK that is passed on";
    if (!cause_.is_by_throw && is("ArrayIndexOutOfBoundsException") &&
        has_only_constant_limits(code_.classes(), lines_, flow_))
      return "an array that is too short for the constant limits of its index";
    return {};
  }

  /// Drivers use raw types, so they can break what generic code may assume.
  [[nodiscard]] std::string_view bad_type() const {
    if (entry_name() == "equals" || flow_.is_allocated || has_only_text_and_numbers()) return {};
    const ClassFile* c = code_.find(own_.back()->owner);
    const bool is_generic =
        (entry_ != nullptr && entry_->signature) || (c != nullptr && c->signature);
    return is_generic || !has_source_ ? "an object of the wrong class" : "";
  }

  [[nodiscard]] std::string_view refusal_by_jdk() const {
    if (is_in_main() && (is("NumberFormatException") ||
                         (callee_ != nullptr && callee_->owner == "java/util/Scanner")))
      return "input of a main method that is missing or malformed";
    if (is("IllegalArgumentException") || is("DateTimeException")) {
      const bool is_passed_on = flow_.from_number != Flow::none || flow_.from_object != Flow::none;
      return !has_source_ || (is_passed_on && !is("IllegalFormatException"))
                 ? "an argument that the JDK rejects"
                 : "";
    }
    if (std::ranges::none_of(kRefusals, [&](std::string_view name) { return is(name); })) return {};
    return !has_source_ || is_delegation() ? "a refusal of the JDK that is passed on" : "";
  }

  Code& code_;
  const Cause& cause_;
  std::vector<std::string_view> thrown_{};  // simple names of its class and supertypes
  std::vector<const Cause::Frame*> own_{};  // the innermost first
  const Cause::Frame* callee_ = nullptr;    // the library method that the user's code called
  const Method* entry_ = nullptr;
  bool has_source_ = false;
  std::vector<CodeLine> lines_{};  // the innermost first
  ArgumentFlow flow_{};
};

Labeller::Labeller(classfile::ClassPath& classes, Sources sources, std::string encoding)
    : code_(std::make_unique<Code>(classes, std::move(sources), std::move(encoding))) {}

Labeller::Labeller(const programs::Project& project)
    : Labeller(
          project.class_path(),
          [&project](const std::string& name) -> std::string {
            return std::filesystem::path(project.root()) / project.source_of(name);
          },
          project.wanted().encoding) {}

Labeller::~Labeller() = default;

void Labeller::label(report::Defect& defect) const {
  if (!defect.cause) return;
  const Rules rules(*code_, *defect.cause);
  defect.label_reason = defect.is_endless_loop() ? rules.excuse_of_loop() : rules.rejection();
  const bool is_loop_at_fault = defect.cause->is_of_plain_loop && !rules.rejects_data_in_loop();
  if (!defect.label_reason.empty() &&
      (is_loop_at_fault || rules.breaks_plain_loop(defect.scenario.calls)))
    defect.label_reason.clear();
  defect.label = !defect.label_reason.empty() ? report::Label::rejected_argument
                 : rules.needs_null()         ? report::Label::null_argument
                                              : report::Label::unreached_state;
}

callers::Throw::By Labeller::thrower_of(const Cause& cause) const {
  return Rules(*code_, cause).thrower();
}

std::string Labeller::field_behind(const Cause& cause) const {
  return Rules(*code_, cause).flow().field;
}

analysis::Parameters Labeller::parameters_behind(const Cause& cause) const {
  if (cause.stack.empty() || !cause.stack.back().is_users) return analysis::Parameters().set();
  return Rules(*code_, cause).flow().parameters;
}

bool Labeller::is_documented(const Cause& cause) const {
  return Rules(*code_, cause).is_named_by_author();
}

bool Labeller::rejects_data(const Cause& cause) const {
  return cause.is_of_plain_loop && Rules(*code_, cause).rejects_data_in_loop();
}

bool Labeller::has_source(const Cause::Frame& frame) const {
  return code_->outline(frame.owner) != nullptr;
}

bool Labeller::is_suppressed(const Cause& cause) const {
  return std::ranges::any_of(cause.stack, [&](const Cause::Frame& frame) {
    const Outline* outline = frame.is_users ? code_->outline(frame.owner) : nullptr;
    return outline != nullptr && outline->is_suppressed(frame.line);
  });
}

const Method* Labeller::method_of(const Cause::Frame& frame) const { return code_->method(frame); }

classfile::ClassPath& Labeller::classes() const { return code_->classes(); }

}  // namespace heapsum::blame
