// SPDX-License-Identifier: Apache-2.0
// The names that a printed path uses, each stored once, and the equations between them that its tests have stated.
//
// A value of a printed path is a guard::Content. A reference is the number of its name, and a boolean or number is a formula or
// term whose symbols stand for names. A name takes the trace's symbol for the same value where that is still free.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/guard/trace/view.hpp>
#include <heapsum/semantics/heap.hpp>

#include <heapsum/report/describe/journal.hpp>

namespace heapsum::report {

using NameId = guard::TermId;

struct Name {
  enum class Form : std::uint8_t { object, parameter, read, select, same, among };
  struct Key {
    Form form = Form::object;
    NameId base = 0;  // read: the holder · same, among: the reference · parameter: its sort
    /// object: its label · parameter: its slot or symbol · read: the field · select: the number of its cases in the table ·
    /// same: the other reference · among: the kinds
    std::uint32_t detail = 0;
    std::uint32_t after = 0;    // read: the write of the WriteLog; 0: at the start
    guard::NumberTerm index{};  // read of an element
    bool operator==(const Key&) const = default;
  };
  Name(const Key& its_key, std::uint32_t time) : key(its_key), age(time) {}

  Key key;
  syntax::ClassId owner{};  // read
  syntax::FieldSlot slot{};
  semantics::Location location{};         // object
  guard::KindSet kinds = guard::kNoKind;  // object
  bool is_plain = true;                   // it depends on no write, select or symbolic index
  std::uint32_t hops = 0, age = 0;  // of the access path by which the program first reached it
  std::optional<guard::Content> value{};  // itself, once it has been used as a value
  std::optional<guard::Content> equal{};  // a simpler value
};

class NameTable {
 public:
  static constexpr NameId kNull = 0;
  /// The field of all elements of arrays that may be aliases has this bit.
  static constexpr std::uint32_t kElements = 0x80000000U;
  /// The first case whose guard holds gives the value, and else the last one.
  using Cases = std::vector<guard::Cell<NameId>>;

  NameTable(const syntax::Program& program, guard::Terms& terms, guard::TraceView& view,
            Journal& journal);

  /// Begins with the name of null. The journal is clear.
  void start();

  [[nodiscard]] const Name& operator[](NameId id) const { return names_[id]; }
  [[nodiscard]] NameId size() const { return static_cast<NameId>(names_.size()); }
  [[nodiscard]] const Cases& cases(NameId select) const {
    return cases_[names_[select].key.detail];
  }
  /// Returns the name of a reference, or of a symbol or its negation.
  [[nodiscard]] std::optional<NameId> name_of(const guard::Content& v) const {
    const NameId id = find(v);
    return id == guard::kAbsent ? std::nullopt : std::optional(id);
  }
  [[nodiscard]] guard::Terms& terms() const { return terms_; }

  /// Of two equally long names, the one that was made at the earlier time is the simpler.
  void set_time(std::uint32_t time) { time_ = time; }
  NameId object(semantics::Location l, guard::KindSet kinds);
  NameId parameter(std::uint32_t slot);
  NameId parameter(const guard::Content& symbol);
  /// Returns the field at the start. With an index, it is that element and not the access's own.
  NameId field(NameId base, const guard::Access& access,
               std::optional<guard::NumberTerm> index = {});
  NameId field(NameId base, syntax::ClassId owner, syntax::FieldSlot slot,
               std::optional<guard::NumberTerm> index = {});
  /// Returns the field of `like` in another holder, or after another write.
  NameId like(const Name& like, NameId base, std::uint32_t after);
  NameId select(Cases cases);

  /// Returns the name as a value.
  guard::Content value(NameId id, const guard::Content* traced = nullptr);
  /// Follows the equations.
  [[nodiscard]] guard::Content simplest(const guard::Content& v) const;
  [[nodiscard]] NameId simplest(NameId id) const;
  /// The same, and notes that the printed path has the value.
  guard::Content use(const guard::Content& v);
  NameId use(NameId id);
  [[nodiscard]] std::uint32_t uses(NameId id) const { return uses_[id]; }

  /// Both are the simplest names of their references.
  guard::Formula equation(NameId a, NameId b, const guard::Content* traced = nullptr);
  /// The same, and notes that the printed path depends on it.
  guard::Formula same(NameId a, NameId b, const guard::Content* traced = nullptr) {
    return std::get<guard::Formula>(use(equation(a, b, traced)));
  }
  guard::Formula among(NameId a, guard::KindSet kinds, const guard::Content* traced = nullptr);
  [[nodiscard]] bool is_simpler(NameId a, NameId b) const;
  void equate(NameId id, const guard::Content& simpler) { names_.edit(id).equal = simpler; }

  [[nodiscard]] syntax::Type type_of(NameId read) const;
  [[nodiscard]] bool is_allocated(NameId id) const;
  /// Returns null, false or 0.
  [[nodiscard]] guard::Content default_of(NameId read) const;

  /// Returns the value that a plain name of an earlier table has here.
  guard::Content carried(const NameTable& from, NameId id);

 private:
  struct KeyHash {
    std::size_t operator()(const Name::Key& key) const;
  };
  /// The names of the boolean or the numeric symbols. A name that gets none of the trace's has a number that no trace reaches.
  class Symbols {
   public:
    static constexpr std::uint32_t kFirstOwn = 1U << 28U;

    explicit Symbols(Journal& journal) : traced_(journal, guard::kAbsent), own_(journal) {}
    NameId operator[](std::uint32_t symbol) const {
      return symbol < kFirstOwn ? traced_[symbol] : own_[symbol - kFirstOwn];
    }
    void take(std::uint32_t traced, NameId id) { traced_.set(traced, id); }
    std::uint32_t add(NameId id) {
      own_.push_back(id);
      return kFirstOwn + static_cast<std::uint32_t>(own_.size() - 1);
    }

   private:
    JournaledTable<NameId> traced_;
    JournaledVector<NameId> own_;
  };

  /// Returns the name with the key. If there is none it adds one, whose other members `fill` sets.
  template <typename Fill>
  NameId add(const Name::Key& key, Fill fill);
  [[nodiscard]] NameId find(const guard::Content& v) const;
  void carry(const NameTable& from, NameId id);
  NameId read(const Name::Key& key, syntax::ClassId owner, syntax::FieldSlot slot);
  guard::Formula atom_value(NameId atom, const guard::Content* traced);
  guard::Content new_symbol(NameId id, const guard::Content* traced);

  const syntax::Program& program_;
  guard::Terms& terms_;
  guard::TraceView& view_;
  JournaledVector<Name> names_;
  JournaledTable<std::uint32_t> uses_;  // by name
  JournaledMap<Name::Key, NameId, KeyHash> index_;
  JournaledVector<Cases> cases_;
  Symbols bools_, numbers_;
  std::vector<NameId> carried_;  // by name of the earlier table
  std::uint32_t time_ = 0;
};

}  // namespace heapsum::report
