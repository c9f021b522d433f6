// SPDX-License-Identifier: Apache-2.0
#include "renames.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::equiv {

namespace {

using classfile::ClassFile;
using classfile::Opcode;

class MemberPairs {
 public:
  MemberPairs(const ClassFiles& files, const std::vector<std::string>& kept)
      : files_(files), kept_(kept) {}

  std::map<MemberName, std::string> all() && {
    for (const std::string& name : files_.names)
      if (files_.before->file(name) != nullptr && files_.after->file(name) != nullptr &&
          files_.before->bytes(name) != files_.after->bytes(name))
        for (const Side side : {Side::before, Side::after}) add_candidates(side, name);
    for (const Side side : {Side::before, Side::after}) read_contents(side);
    pair_by(
        [](const Content& a, const Content& b) { return a.host == b.host && a.code == b.code; });
    pair_by([](const Content& a, const Content& b) {
      return !a.host.empty() && !b.host.empty() && a.code == b.code;
    });
    pair_by([](const Content& a, const Content& b) { return !a.host.empty() && a.host == b.host; });
    for (const auto& [member, content] : open_[Side::after])
      if (files_.before->declared(member) != nullptr) names_[member] = member.name + "$added";
    return std::move(names_);
  }

 private:
  struct Content {
    unsigned flags;
    std::string host{};                 // of a lambda: its name without the compiler's number
    std::multiset<std::string> code{};  // of a method, or of all methods that assign a field
  };

  /// Neither the user nor the program refers to the member by its name.
  [[nodiscard]] bool is_anonymous(const MemberName& member) const {
    if (std::ranges::any_of(kept_,
                            [&](const std::string& given) { return given.contains(member.name); }))
      return false;
    for (const Side side : {Side::before, Side::after}) {
      const classfile::ConstantPool& pool = files_[side].file(member.owner)->pool;
      for (std::size_t i = 1; i < pool.size(); ++i)
        if (const auto* s = std::get_if<classfile::StringConstant>(&pool[classfile::PoolIndex(i)]);
            s != nullptr && s->text == member.name && may_reflect(side, member.owner))
          return false;
    }
    return std::ranges::count(kCalledBySerialization, member.name) == 0;
  }

  [[nodiscard]] bool may_reflect(Side side, const std::string& of) const {
    return std::ranges::any_of(
        mentioned_classes(*files_[side].file(of)), [](const std::string& name) {
          return name == "java/lang/Class" || name == "java/lang/invoke/SerializedLambda";
        });
  }

  void add_candidates(Side side, const std::string& of) {
    const ClassFile& file = *files_[side].file(of);
    JavaVersion& other = side == Side::before ? *files_.after : *files_.before;
    for (const classfile::Method& m : file.methods) {
      if (!m.flags.is_private() || !m.code || m.name.starts_with('<')) continue;
      const bool is_lambda = m.flags.is_synthetic() && m.name.starts_with("lambda$");
      if ((is_lambda || !other.hierarchy.method(of, m.name, m.descriptor)) &&
          is_anonymous(member_of(file, m)))
        open_[side][member_of(file, m)] = {
            m.flags.bits, std::string(m.name.substr(0, is_lambda ? m.name.rfind('$') : 0))};
    }
    if (files_[side].hierarchy.is_below(of, "java/io/Serializable") && !file.flags.is_enum())
      return;
    for (const classfile::Field& f : file.fields)
      if (f.flags.is_private() && !f.flags.is_synthetic() &&
          !(f.flags.is_static() && f.constant_value) &&
          std::ranges::count(other.file(of)->fields, f.name, &classfile::Field::name) == 0 &&
          !other.hierarchy.field(of, f.name, f.descriptor) && is_anonymous(member_of(file, f)))
        open_[side][member_of(file, f)] = {f.flags.bits & kStatic};
  }

  void read_contents(Side side) {
    std::set<std::string> nests;
    for (const auto& [member, content] : open_[side])
      nests.insert(classfile::top_level(member.owner));
    for (const std::string& name : files_.names)
      if (const ClassFile* file = files_[side].file(name);
          file != nullptr && nests.contains(classfile::top_level(name)))
        for (const classfile::Method& m : file->methods)
          if (m.code) read_method(side, *file, m);
  }

  void read_method(Side side, const ClassFile& file, const classfile::Method& m) {
    std::map<MemberName, Content>& open = open_[side];
    const auto masked = [&](const MemberName& member) {
      return open.contains(member) ? std::string() : member.name;
    };
    const classfile::Code code = imported(*m.code, {file, masked}, pool_);
    std::string text = masked(member_of(file, m));
    for (const classfile::Instruction& i : code.instructions)
      text += fmt::format(" {} {}", mnemonic(family(i.opcode)), fmt::join(operands_of(i), ","));
    if (const auto own = open.find(member_of(file, m)); own != open.end())
      own->second.code.insert(text);
    for (const classfile::Instruction& i : m.code->instructions)
      if (i.opcode == Opcode::putfield || i.opcode == Opcode::putstatic)
        if (const auto field = open.find(named_by(field_of(file, i))); field != open.end())
          field->second.code.insert(fmt::format("{} at {}", text, m.code->index_of(i.pc)));
  }

  void pair_by(bool (*are_alike)(const Content&, const Content&)) {
    std::map<MemberName, Content>& old = open_[Side::before];
    std::erase_if(open_[Side::after], [&](const auto& now) {
      const auto was = std::ranges::find_if(old, [&](const auto& one) {
        return one.first.owner == now.first.owner && one.first.descriptor == now.first.descriptor &&
               one.second.flags == now.second.flags && !now.second.code.empty() &&
               are_alike(one.second, now.second);
      });
      if (was == old.end()) return false;
      if (was->first != now.first) names_[now.first] = was->first.name;
      old.erase(was);
      return true;
    });
  }

  const ClassFiles& files_;
  const std::vector<std::string>& kept_;
  classfile::ConstantTable pool_{};
  std::map<Side, std::map<MemberName, Content>> open_{};
  std::map<MemberName, std::string> names_{};
};

}  // namespace

std::map<MemberName, std::string> paired_members(const ClassFiles& files,
                                                 const std::vector<std::string>& kept) {
  return MemberPairs(files, kept).all();
}

}  // namespace heapsum::equiv
