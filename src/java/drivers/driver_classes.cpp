// SPDX-License-Identifier: Apache-2.0
// The class with `main` is one of Java 5, which needs no stack maps. Lambdas and calls of an interface's static methods need
// Java 8, so each gets a small class without branches.
#include "driver_classes.hpp"

#include <bit>
#include <functional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/write.hpp>

namespace heapsum::drivers {

namespace {

using classfile::Assembler;
using classfile::Opcode;

constexpr std::uint16_t kJava5 = 49;
constexpr std::size_t kMostInstructions = 30'000, kMostWords = 255, kMostResults = 160;
constexpr const char* kDrawing = "Trial$Draw";  // of jvm/helper/fuzzing

classfile::FieldType type_in(std::string_view descriptor) {
  return *classfile::parse_field_descriptor(descriptor);
}

/// Returns a string as constant_pool.hpp has it.
std::string pool_text(const std::vector<char16_t>& units) {
  std::string text;
  for (std::size_t i = 0; i < units.size(); ++i) {
    std::uint32_t code = units[i];
    if (code >> 10 == 0x36 && i + 1 < units.size() && units[i + 1] >> 10 == 0x37)
      code = 0x10000 + ((code & 0x3ffU) << 10) + (units[++i] & 0x3ffU);
    unsigned more = 0;
    for (const std::uint32_t limit : {0x80U, 0x800U, 0x10000U}) more += code >= limit ? 1 : 0;
    text += static_cast<char>(more == 0 ? code : 0xff80U >> more | code >> 6 * more);
    while (more-- > 0) text += static_cast<char>(0x80U | (code >> 6 * more & 0x3fU));
  }
  return text;
}

/// Returns the descriptor of `of`, which takes the lambda's result, and returns the lambda.
std::string lambda_factory(const classfile::MemberName& m) {
  const std::string result = m.descriptor.substr(m.descriptor.find(')') + 1);
  return fmt::format("({})L{};", result == "V" ? "" : result, m.owner);
}

void add_lambda(Assembler& to, const classfile::MemberName& m) {
  const std::string name(to.file().name);
  const auto result = classfile::parse_method_descriptor(m.descriptor)->returns;
  to.file().interfaces.push_back(to.pool().text(m.owner));
  to.forward(Opcode::invokespecial, to.pool().method({"java/lang/Object", "<init>", "()V"}), "()V");
  to.end_method(0, "<init>", "()V");
  to.op(Opcode::new_, to.pool().class_of(name));
  to.op(Opcode::dup);
  to.call(Opcode::invokespecial, name, "<init>", "()V");
  if (result) {
    to.op(Opcode::dup);
    to.load(*result, 0);
    to.op(Opcode::putfield, to.add_field(0, "result", descriptor_of(*result)));
  }
  to.op(Opcode::areturn);
  to.end_method(classfile::flag::kStatic, "of", lambda_factory(m));
  if (result) {
    to.op(Opcode::aload, classfile::Local{0});
    to.op(Opcode::getfield, to.pool().field(name, "result", descriptor_of(*result)));
  }
  to.give_back(result);
  to.end_method(classfile::flag::kPublic, m.name, m.descriptor);
}

class DriverAssembler {
 public:
  DriverAssembler(const Script& script, const DriverWish& wish, const std::string& name)
      : script_(script), wish_(wish), name_(name), main_(name, 0) {
    main_.file().major_version = kJava5;
  }

  std::optional<jvm::DriverClasses> classes() && {
    std::string parameters;
    for (std::size_t slot = 0; slot < script_.slots.size(); ++slot)
      if (is_argument(slot)) parameters += declare(slot);
    const std::uint16_t arguments = counter_;
    declare_variables(script_.setup);
    declare_variables(script_.last);
    if (is_recording()) declare_record();
    add_body();
    classfile::Code& code = main_.code();
    if (arguments > kMostWords || code.instructions.size() > kMostInstructions) return {};
    for (classfile::LocalVariable& v : code.local_variables)
      v.length = static_cast<std::uint16_t>(main_.next_pc() - v.start_pc);
    code.line_numbers = {{0, 1}};
    code.max_locals = static_cast<std::uint16_t>(counter_ + 1 - arguments);
    main_.end_method(classfile::flag::kStatic, "main",
                     is_recording() ? "()[Ljava/lang/Object;" : "(" + parameters + ")Z");
    main_.file().methods[0].code->max_stack = static_cast<std::uint16_t>(2 * longest_ + 4);
    return finish(main_) ? std::optional(std::move(classes_)) : std::nullopt;
  }

 private:
  bool finish(Assembler& c) {
    c.file().source_file = c.pool().text(classfile::simple_name(name_) + ".java");
    const auto made = c.finish();
    const auto bytes = classfile::bytes_of(made->file);
    if (bytes) classes_.emplace(made->file.name, *bytes);
    return bytes.has_value();
  }

  [[nodiscard]] bool is_given(std::size_t slot) const {
    return wish_.values == Values::given || is_recording() ||
           (wish_.values == Values::after_prefix &&
            script_.slots[slot].kind == Slot::Kind::prefix_parameter);
  }
  [[nodiscard]] bool is_argument(std::size_t slot) const {
    return script_.slots[slot].is_parameter() && wish_.values != Values::drawn && !is_given(slot);
  }

  /// Gives the slot a local variable from here on, and returns its descriptor.
  const std::string& declare(std::size_t slot) {
    const std::string& descriptor = script_.slots[slot].descriptor;
    const classfile::FieldType type = type_in(descriptor);
    main_.code().local_variables.push_back(
        {main_.next_pc(), 0, main_.pool().text(slot_name(slot)), descriptor, type, counter_});
    locals_[slot] = counter_;
    counter_ = static_cast<std::uint16_t>(counter_ + type.slots());
    return descriptor;
  }

  void declare_variables(const Block& block) {
    for (const Statement& s : block) {
      if (s.kind == Statement::Kind::assignment && !locals_.contains(s.slot)) {
        main_.op(Opcode::aconst_null);
        main_.op(Opcode::astore, classfile::Local{counter_});
        declare(s.slot);
      }
      for (const Block& option : s.options)
        if (!is_given(s.slot) || &option == &chosen_option(s, wish_.given))
          declare_variables(option);
    }
  }

  void add_body() {
    if (reads_objects()) {
      push(script_.accessors);
      main_.call(Opcode::invokestatic, kDrawing, "useAccessors", "(Ljava/lang/String;)V");
    }
    const classfile::Pc begin = main_.next_pc();
    add(script_.setup);
    const classfile::Pc end = main_.next_pc();
    if (is_reporting() && !is_recording())
      main_.call(Opcode::invokestatic, kDrawing, "begin", "()V");
    add(script_.last);
    leave(Input::built);
    if (begin != end) {
      main_.code().handlers.push_back({begin, end, main_.next_pc(), classfile::kThrowable});
      if (script_.on_throw.code.empty())
        main_.op(Opcode::pop);
      else
        evaluate(script_.on_throw);
    } else if (refusals_.empty()) {
      return;
    }
    land(refusals_);
    leave(Input::refused);
  }

  enum class Input : std::uint8_t { refused, built };

  void leave(Input input) {
    if (!is_recording())
      push(static_cast<std::size_t>(input));
    else if (input == Input::built)
      main_.op(Opcode::aload, record_);
    else
      main_.op(Opcode::aconst_null);
    main_.op(is_recording() ? Opcode::areturn : Opcode::ireturn);
  }

  [[nodiscard]] bool is_recording() const { return wish_.values == Values::recorded; }

  void declare_record() {
    push(kMostResults);
    add_new_array(main_, type_in("Ljava/lang/Object;"));
    record_.index = counter_++;
    main_.op(Opcode::astore, record_);
  }

  /// Moves the object on the stack into the record.
  void record() {
    main_.op(Opcode::aload, record_);
    main_.op(Opcode::swap);
    push(results_++);
    main_.op(Opcode::swap);
    main_.op(Opcode::aastore);
  }

  void add(const Block& block) {
    for (const Statement& s : block) switch (s.kind) {
        case Statement::Kind::assignment:
          evaluate(s.value);
          main_.op(Opcode::astore, classfile::Local{locals_.at(s.slot)});
          if (s.role == Role::tested && is_reporting()) {
            load(s.slot);
            report(s.value.descriptor);
          } else if (wish_.is_test && wish_.values == Values::drawn &&
                     script_.slots[s.slot].kind == Slot::Kind::variable) {
            load(s.slot);
            main_.call(Opcode::invokestatic, kDrawing, "hold", "(Ljava/lang/Object;)V");
          }
          break;
        case Statement::Kind::action: act(s); break;
        case Statement::Kind::condition:
          evaluate(s.value);
          refusals_.push_back(
              main_.jump(s.value.descriptor == "Z" ? Opcode::ifeq : Opcode::ifnull));
          break;
        case Statement::Kind::size:
          evaluate(s.value);
          refusals_.push_back(main_.jump(Opcode::iflt));
          evaluate(s.value);
          push(kLargestSize);
          refusals_.push_back(main_.jump(Opcode::if_icmpgt));
          break;
        case Statement::Kind::choice: choose(s); break;
        case Statement::Kind::repetition: loop(kMostRepeats, [&] { return repeat(s); }); break;
        case Statement::Kind::iteration:
          if (s.role == Role::observer)
            observe(s);
          else
            loop(kMostIterated, [&] { return iterate(s.value); });
      }
  }

  [[nodiscard]] bool is_reporting() const {
    return wish_.is_test &&
           (wish_.values == Values::drawn || is_recording() || wish_.values == Values::given);
  }

  [[nodiscard]] bool reads_objects() const {
    return wish_.is_test && wish_.values == Values::given;
  }

  /// Has the JVM read what the value on the stack reaches, and leaves it there.
  void read_objects(const Expression& e) {
    if (!reads_objects()) return;
    main_.op(e.descriptor.size() > 1 ? Opcode::dup : Opcode::aconst_null);
    push(e.descriptor);
    push(e.is_slot() ? 0U : 1U);
    main_.call(Opcode::invokestatic, kDrawing, "read", "(Ljava/lang/Object;Ljava/lang/String;Z)V");
  }

  void act(const Statement& s) {
    if (s.role == Role::observer) return observe(s);
    if (s.role == Role::setup || !wish_.is_test) return perform(s.value);
    evaluate(s.value);
    read_objects(s.value);
    if (is_reporting()) return report(s.value.descriptor);
    if (s.value.descriptor != "Z")
      return main_.drop(classfile::parse_field_descriptor(s.value.descriptor));
    // Lowering turns `return a < b` into a value, so the paths have to fork here.
    main_.land(main_.jump(Opcode::ifeq));
  }

  /// An observer that throws shows nothing.
  void observe(const Statement& s) {
    const Expression& observer = s.value;
    if (wish_.values != Values::given && !is_recording()) return;
    const std::size_t result = results_;
    if (!is_recording()) main_.call(Opcode::invokestatic, kDrawing, "end", "()V");
    const classfile::Pc begin = main_.next_pc();
    evaluate(observer);
    if (s.kind == Statement::Kind::iteration) record_elements();
    const classfile::Pc end = main_.next_pc();
    read_objects(observer);
    report(observer.descriptor);
    const std::size_t past_handler = main_.jump(Opcode::goto_);
    main_.code().handlers.push_back({begin, end, main_.next_pc(), classfile::kThrowable});
    main_.op(Opcode::pop);
    results_ = result;
    report("V");
    main_.land(past_handler);
  }

  /// Records the steps of the iterator on the stack after its own place in the record, and leaves it on the stack.
  void record_elements() {
    const std::size_t own = results_++;
    const classfile::Local iterator{counter_};
    const auto call = [&](const char* name, const char* descriptor) {
      main_.op(Opcode::aload, iterator);
      main_.op(Opcode::invokeinterface,
               main_.pool().interface_method({"java/util/Iterator", name, descriptor}));
    };
    main_.op(Opcode::astore, iterator);
    std::vector<std::size_t> ends;
    for (int n = 0; n < kMostIterated; ++n) {
      call("hasNext", "()Z");
      main_.op(Opcode::dup);
      report("Z");
      ends.push_back(main_.jump(Opcode::ifeq));
      call("next", "()Ljava/lang/Object;");
      record();
    }
    land(ends);
    main_.op(Opcode::aload, iterator);
    results_ = own;
  }

  /// Hands the value on the stack to the fuzzer, or to the record.
  void report(const std::string& descriptor) {
    if (descriptor == "V" && is_recording()) {
      main_.op(Opcode::aload, record_);
      return record();
    }
    if (descriptor == "V") return main_.call(Opcode::invokestatic, kDrawing, "seeNothing", "()V");
    if (descriptor.size() == 1) {
      const std::string box = "java/lang/" + box_name(descriptor[0]);
      main_.call(Opcode::invokestatic, box, "valueOf", fmt::format("({})L{};", descriptor, box));
    }
    if (is_recording()) return record();
    main_.call(Opcode::invokestatic, kDrawing, wish_.values == Values::given ? "see" : "note",
               "(Ljava/lang/Object;)V");
  }

  void choose(const Statement& s) {
    if (is_given(s.slot)) return add(chosen_option(s, wish_.given));
    std::vector<std::size_t> ends;
    for (std::size_t n = 0; n + 1 < s.options.size(); ++n) {
      load_selector(s.slot, 0, s.options.size() - 1);
      push(n);
      const std::size_t other = main_.jump(Opcode::if_icmpne);
      add(s.options[n]);
      ends.push_back(main_.jump(Opcode::goto_));
      main_.land(other);
    }
    add(s.options.back());
    land(ends);
  }

  /// Counts from 1. The body returns its jump out of the loop.
  void loop(std::size_t most, const std::function<std::size_t()>& body) {
    push(1);
    main_.op(Opcode::istore, classfile::Local{counter_});
    const classfile::Pc head = main_.next_pc();
    main_.op(Opcode::iload, classfile::Local{counter_});
    push(most);
    const std::size_t done = main_.jump(Opcode::if_icmpgt);
    const std::size_t left = body();
    main_.op(Opcode::iinc, classfile::Increment{counter_, 1});
    main_.op(Opcode::goto_, classfile::Branch{head});
    land({done, left});
  }

  std::size_t repeat(const Statement& s) {
    perform(s.value);
    main_.op(Opcode::iload, classfile::Local{counter_});
    load_selector(s.slot, 1, kMostRepeats);
    return main_.jump(Opcode::if_icmpeq);
  }

  std::size_t iterate(const Expression& iterator) {
    const auto call = [&](const char* name, const char* descriptor) {
      evaluate(iterator);
      main_.op(Opcode::invokeinterface,
               main_.pool().interface_method({"java/util/Iterator", name, descriptor}));
    };
    call("hasNext", "()Z");
    const std::size_t exhausted = main_.jump(Opcode::ifeq);
    call("next", "()Ljava/lang/Object;");
    main_.op(Opcode::pop);
    return exhausted;
  }

  void land(const std::vector<std::size_t>& jumps) {
    for (const std::size_t jump : jumps) main_.land(jump);
  }

  void perform(const Expression& e) {
    const classfile::Pc begin = main_.next_pc();
    evaluate(e);
    main_.drop(classfile::parse_field_descriptor(e.descriptor));
    if (!e.may_throw) return;
    const classfile::Pc end = main_.next_pc();
    const std::size_t past_handler = main_.jump(Opcode::goto_);
    main_.code().handlers.push_back({begin, end, main_.next_pc(), classfile::kThrowable});
    main_.op(Opcode::pop);
    main_.land(past_handler);
  }

  void evaluate(const Expression& e) {
    longest_ = std::max(longest_, e.code.size());
    classfile::Pool& pool = main_.pool();
    for (const Operation& o : e.code) switch (o.kind) {
        case Operation::Kind::slot: load(o.number); break;
        case Operation::Kind::counter: main_.op(Opcode::iload, classfile::Local{counter_}); break;
        case Operation::Kind::integer: push(o.number); break;
        case Operation::Kind::string: push(o.member.name); break;
        case Operation::Kind::plain: main_.op(o.opcode); break;
        case Operation::Kind::of_class: main_.op(o.opcode, pool.class_of(o.member.owner)); break;
        case Operation::Kind::new_array: add_new_array(main_, type_in(o.member.descriptor)); break;
        case Operation::Kind::field: main_.op(o.opcode, pool.field(o.member)); break;
        case Operation::Kind::call: main_.op(o.opcode, pool.method(o.member)); break;
        case Operation::Kind::interface_call:
          if (o.opcode == Opcode::invokestatic)
            main_.call(o.opcode, companion(o), "of", o.member.descriptor);
          else
            main_.op(o.opcode, pool.interface_method(o.member));
          break;
        case Operation::Kind::lambda:
          main_.call(Opcode::invokestatic, companion(o), "of", lambda_factory(o.member));
      }
  }

  /// Returns the class whose static method `of` performs the operation.
  const std::string& companion(const Operation& o) {
    const auto [at, is_new] =
        companions_.try_emplace(o.member, fmt::format("{}_{}", name_, companions_.size()));
    if (!is_new) return at->second;
    Assembler c(at->second, classfile::flag::kFinal);
    if (o.kind == Operation::Kind::lambda) {
      add_lambda(c, o.member);
    } else {
      c.forward(o.opcode, c.pool().interface_method(o.member), o.member.descriptor);
      c.end_method(classfile::flag::kStatic, "of", o.member.descriptor);
    }
    finish(c);
    return at->second;
  }

  void push(const std::string& text) {
    main_.op(Opcode::ldc, main_.pool().add(classfile::StringConstant{main_.pool().text(text)}));
  }

  void push(std::size_t number) {
    const auto n = static_cast<std::int32_t>(number);
    if (n == static_cast<std::int16_t>(n))
      main_.op(Opcode::sipush, classfile::Immediate{n});
    else
      main_.op(Opcode::ldc, main_.pool().add(classfile::IntegerConstant{n}));
  }

  void load_selector(std::size_t slot, std::size_t least, std::size_t most) {
    if (wish_.values != Values::drawn) return load(slot);
    for (const std::size_t n : {slot, least, most}) push(n);
    main_.call(Opcode::invokestatic, kDrawing, "choice", "(III)I");
  }

  void load(std::size_t slot) {
    const std::string& descriptor = script_.slots[slot].descriptor;
    if (locals_.contains(slot)) return main_.load(type_in(descriptor), locals_.at(slot));
    if (!script_.slots[slot].is_parameter()) return main_.op(Opcode::aconst_null);
    if (is_given(slot)) return load_constant(descriptor[0], draw_of(wish_.given, slot));
    push(slot);
    main_.call(Opcode::invokestatic, kDrawing, fmt::format("next{}", descriptor[0]),
               "(I)" + descriptor);
  }

  void load_constant(char letter, const jvm::Draw& draw) {
    using namespace classfile;
    Pool& pool = main_.pool();
    const auto word = static_cast<std::uint32_t>(draw.bits);
    switch (letter) {
      case 'L':
        return main_.op(Opcode::ldc, pool.add(StringConstant{pool.text(pool_text(draw.units))}));
      case 'J': return main_.op(Opcode::ldc2_w, pool.add(LongConstant{draw.bits}));
      case 'D':
        return main_.op(Opcode::ldc2_w, pool.add(DoubleConstant{std::bit_cast<double>(draw.bits)}));
      case 'F': return main_.op(Opcode::ldc, pool.add(FloatConstant{std::bit_cast<float>(word)}));
      default: return push(word);
    }
  }

  const Script& script_;
  const DriverWish& wish_;
  const std::string& name_;
  Assembler main_;
  classfile::Local record_{0};
  std::size_t results_ = 0;  // in the record
  jvm::DriverClasses classes_{};
  std::map<classfile::MemberName, std::string> companions_{};
  std::map<std::size_t, std::uint16_t> locals_{};  // by slot
  std::uint16_t counter_ = 0;                      // the local variable after them
  std::vector<std::size_t> refusals_{};            // jumps to `return false`
  std::size_t longest_ = 0;                        // operations of an expression
};

}  // namespace

std::string box_name(char letter) {
  if (letter == 'I') return "Integer";
  if (letter == 'C') return "Character";
  std::string name = java_name(type_in({&letter, 1}));
  name[0] = static_cast<char>(name[0] - 'a' + 'A');
  return name;
}

std::optional<jvm::DriverClasses> driver_classes(const Script& script, const DriverWish& wish,
                                                 const std::string& name) {
  return DriverAssembler(script, wish, name).classes();
}

void add_new_array(classfile::Assembler& to, const classfile::FieldType& element) {
  if (element.is_reference())
    to.op(Opcode::anewarray, to.pool().class_of(classfile::name_of(element)));
  else
    to.op(Opcode::newarray, classfile::NewArray{element.kind});
}

Opcode element_store(const std::string& descriptor) {
  switch (descriptor[0]) {
    case 'Z':
    case 'B': return Opcode::bastore;
    case 'C': return Opcode::castore;
    case 'S': return Opcode::sastore;
    case 'I': return Opcode::iastore;
    case 'J': return Opcode::lastore;
    case 'F': return Opcode::fastore;
    case 'D': return Opcode::dastore;
    default: return Opcode::aastore;
  }
}

}  // namespace heapsum::drivers
