// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/lengths.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/projects/targets.hpp>

namespace heapsum::programs {

namespace {

using classfile::Opcode;

constexpr std::int64_t kLongestNamed = 300;
constexpr std::size_t kMostMethodsRead = 40;
constexpr auto kComparing =
    std::to_array<std::string_view>({"equals", "equalsIgnoreCase", "contentEquals", "startsWith",
                                     "endsWith", "contains", "indexOf"});
constexpr auto kSearching = std::to_array<std::string_view>(
    {"lastIndexOf", "compareTo", "regionMatches", "split", "replace", "containsKey", "get",
     "getOrDefault", "getProperty", "remove", "put", "add", "of", "asList"});

void add_length(std::int64_t constant, Lengths& all) {
  if (constant >= 0 && constant <= kLongestNamed)
    all.insert(static_cast<std::uint32_t>(constant) + 1);
}

class LengthReader {
 public:
  LengthReader(const classfile::ClassFile& file, const classfile::Code& code)
      : file_(file), code_(code.instructions) {}

  Lengths read() && {
    for (std::size_t at = 1; at < code_.size(); ++at) {
      const classfile::Instruction& i = code_[at];
      if (family(i.opcode) == Opcode::istore && is_length(at - 1))
        variables_.insert(std::get<classfile::Local>(i.operand).index);
      if (classfile::is_within(i.opcode, Opcode::if_icmpeq, Opcode::if_icmple) && at > 1) {
        if (is_length(at - 2)) add_constant(at - 1);
        if (is_length(at - 1)) add_constant(before_loads(at - 2));
      }
      if (classfile::is_call(i.opcode) && std::ranges::count(kComparing, called(file_, i).name) > 0)
        add_literal(before_loads(at - 1));
    }
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool is_length(std::size_t at) const {
    const classfile::Instruction& i = code_[at];
    if (family(i.opcode) == Opcode::iload)
      return variables_.contains(std::get<classfile::Local>(i.operand).index);
    if (!classfile::is_call(i.opcode)) return i.opcode == Opcode::arraylength;
    return called(file_, i).name == "length" || called(file_, i).name == "size";
  }

  /// Steps back over an operand such as `this.name`.
  [[nodiscard]] std::size_t before_loads(std::size_t at) const {
    while (at > 0 &&
           (family(code_[at].opcode) == Opcode::aload || code_[at].opcode == Opcode::getfield))
      --at;
    return at;
  }

  void add_constant(std::size_t at) {
    if (const auto* number = std::get_if<classfile::Immediate>(&code_[at].operand))
      add_length(number->value, found_);
  }

  void add_literal(std::size_t at) {
    if (const auto* operand = std::get_if<classfile::PoolOperand>(&code_[at].operand))
      if (const auto* literal =
              std::get_if<classfile::StringConstant>(&file_.pool[operand->constant]))
        add_length(std::ssize(literal->text), found_);
  }

  const classfile::ClassFile& file_;
  std::span<const classfile::Instruction> code_;
  std::set<std::uint16_t> variables_{};  // that were assigned a length
  Lengths found_{};
};

/// Returns the methods of this name and their nearest callees, as far as they have code.
std::vector<classfile::MethodPlace> near_methods(classfile::Hierarchy& hierarchy,
                                                 const std::string& owner,
                                                 const std::string& method) {
  std::vector<classfile::MethodPlace> methods;
  std::vector<std::string> nest;
  for (const classfile::Klass* k : hierarchy.above_of(owner)) {
    if (k->file == nullptr || !methods.empty()) continue;
    for (const classfile::Method& m : k->file->methods)
      if (m.name == method || std::string(m.name).append(m.descriptor) == method)
        methods.push_back({k, &m});
    nest.push_back(k->name);
    for (const classfile::InnerClass& nested : k->file->inner_classes)
      nest.emplace_back(nested.inner);
  }
  std::erase_if(nest, classfile::is_of_the_runtime);
  methods = analysis::CallGraph(hierarchy, nest)
                .reached(methods, {analysis::kEvidentCalls, kMostMethodsRead})
                .found;
  std::erase_if(methods, [](const classfile::MethodPlace& m) { return !m.method->code; });
  return methods;
}

/// Adds the literals that one of the next two calls may compare, or take as keys.
void add_compared_literals(const classfile::ClassFile& file, const classfile::Code& code,
                           std::set<std::string>& all) {
  std::vector<std::string> newer, older;
  for (const classfile::Instruction& i : code.instructions) {
    if (const auto* operand = std::get_if<classfile::PoolOperand>(&i.operand))
      if (const auto* literal =
              std::get_if<classfile::StringConstant>(&file.pool[operand->constant]))
        newer.emplace_back(literal->text);
    const std::string_view name = classfile::is_call(i.opcode) ? called(file, i).name : "";
    if (!goes_on(i) || name.starts_with("print")) newer = older = {};
    if (name.empty() || name == "valueOf") continue;
    older.insert(older.end(), newer.begin(), newer.end());
    if (std::ranges::count(kComparing, name) + std::ranges::count(kSearching, name) > 0)
      all.insert(older.begin(), older.end());
    older = std::exchange(newer, {});
  }
}

}  // namespace

Lengths lengths_in(classfile::ClassPath& classes, const std::string& owner,
                   const std::string& method) {
  Lengths all;
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  for (const auto& [k, m] : near_methods(hierarchy, owner, method))
    all.merge(LengthReader(*k->file, *m->code).read());
  return all;
}

Lengths literal_lengths_in(classfile::ClassPath& classes, const std::string& owner,
                           const std::string& method) {
  constexpr std::int64_t kLongestLiteral = 64, kLongestRow = 32;
  std::set<std::string> literals;
  bool reads_statics = false;
  const auto read = [&](const classfile::ClassFile& file, const classfile::Code& code) {
    add_compared_literals(file, code, literals);
    reads_statics |= std::ranges::any_of(code.instructions, [&](const classfile::Instruction& i) {
      return i.opcode == Opcode::getstatic && field_of(file, i).owner.name == owner &&
             field_of(file, i).type.is_reference();
    });
  };
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  for (const auto& [k, m] : near_methods(hierarchy, owner, method)) read(*k->file, *m->code);
  if (reads_statics)
    for (const auto& [k, m] : near_methods(hierarchy, owner, "<clinit>")) read(*k->file, *m->code);
  std::int64_t longest = 0, row = 0;
  for (const std::string& literal : literals) {
    if (std::ssize(literal) > kLongestLiteral) continue;
    longest = std::max(longest, std::ssize(literal));
    row += std::ssize(literal);
  }
  Lengths all;
  add_length(longest, all);
  add_length(std::max(longest, std::min(row, kLongestRow)), all);
  return all;
}

Lengths lengths_in(const syntax::Program& program) {
  Lengths all;
  const auto add = [&](const auto* comparison) {
    if (comparison == nullptr) return;
    for (const auto& [a, b] : {std::pair(comparison->left, comparison->right),
                               std::pair(comparison->right, comparison->left)}) {
      const auto* read = std::get_if<syntax::ReadField>(&program[a].node);
      const auto* number = std::get_if<syntax::Integer>(&program[b].node);
      if (read != nullptr && read->field == "length" && number != nullptr)
        add_length(number->value, all);
    }
  };
  for (const syntax::Expr& e : program.exprs) {
    add(std::get_if<syntax::Compare>(&e.node));
    add(std::get_if<syntax::Equal>(&e.node));
  }
  return all;
}

Lengths lengths_in(const Target& target, JavaSubject* java) {
  if (java == nullptr || !java_of(target)) return lengths_in(target.program);
  return lengths_in(java->classes(), java_of(target)->entry_owner,
                    java_of(target)->entry_method + java_of(target)->entry_descriptor);
}

}  // namespace heapsum::programs
