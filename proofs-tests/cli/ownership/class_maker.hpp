// SPDX-License-Identifier: Apache-2.0
// Generates small Java classes with a checker. Each keeps two ordered numbers in some kind of part, and a copy of the larger one in
// a field of its own, so two objects that share the part can break each other.
#pragma once

#include <array>
#include <cstdint>
#include <random>
#include <regex>
#include <string>

namespace heapsum::testing {

/// In the texts, `@` is an object of the class, and L and H are the two numbers.
struct Representation {
  const char* declarations;
  const char* type;  // of the field `part`
  const char* made;  // a new part
  const char* low;
  const char* high;
  const char* set;  // stores both numbers
  const char* is_there;
  const char* spoiled;  // breaks the part `part`
};

inline constexpr std::array kRepresentations{
    Representation{"static final class Part { private int lo, hi; private Part(int l, int h) { lo "
                   "= l; hi = h; } }",
                   "Part", "new Part(L, H)", "@.part.lo", "@.part.hi",
                   "@.part.lo = L; @.part.hi = H;", "part != null", "part.hi = -7;"},
    Representation{"", "int[]", "new int[] {L, H}", "@.part[0]", "@.part[1]",
                   "@.part[0] = L; @.part[1] = H;", "part != null && part.length == 2",
                   "part[1] = -7;"},
    // Immutable parts may be shared.
    Representation{"static final class Part { final int lo, hi; private Part(int l, int h) { lo = "
                   "l; hi = h; } }",
                   "Part", "new Part(L, H)", "@.part.lo", "@.part.hi", "@.part = new Part(L, H);",
                   "part != null", ""},
    Representation{
        "static final class Cell { private int value; private Cell(int v) { value = v; } }\n"
        "  static final class Part { private final Cell lo, hi; private Part(int l, int h) { lo = "
        "new Cell(l); hi = new Cell(h); } }",
        "Part", "new Part(L, H)", "@.part.lo.value", "@.part.hi.value",
        "@.part.lo.value = L; @.part.hi.value = H;",
        "part != null && part.lo != null && part.hi != null && part.lo != part.hi",
        "part.hi.value = -7;"},
    // All objects with two zeros have the static sentinel.
    Representation{
        "static final class Part { private int lo, hi; private Part(int l, int h) { lo = l; hi = "
        "h; } }\n"
        "  private static final Part NIL = new Part(0, 0);",
        "Part", "(L == 0 && H == 0 ? NIL : new Part(L, H))", "@.part.lo", "@.part.hi",
        "if (@.part == NIL) @.part = new Part(L, H); else { @.part.lo = L; @.part.hi = H; }",
        "part != null && NIL.lo == 0 && NIL.hi == 0", "part.hi = -7;"},
};

/// MADE(l, h), LOW(o), HIGH(o) and SET(o, l, h) stand for the texts of the representation, and C for the class.
struct Member {
  const char* right;
  std::array<const char*, 2> faulty;
};

inline constexpr std::array kMembers{
    Member{"public C copy() { return new C(LOW(this), HIGH(this)); }",
           {"public C copy() { C c = new C(0, 0); c.part = part; c.top = top; return c; }",
            "public C copy() { C c = new C(0, 0); c.top = top; return c; }"}},
    Member{"public void assign(C o) { if (o == null) return; int l = LOW(o), h = HIGH(o); "
           "SET(this, l, h) top = h; }",
           {"public void assign(C o) { if (o == null) return; part = o.part; top = o.top; }",
            "public void assign(C o) { if (o == null) return; int l = LOW(o), h = HIGH(o); SET(o, "
            "l, l) top = h; }"}},
    Member{"public void swap(C o) { if (o == null) return; TYPE p = part; part = o.part; o.part = "
           "p; int t = top; top = o.top; o.top = t; }",
           {"public void swap(C o) { if (o == null) return; TYPE p = part; part = o.part; o.part = "
            "p; }",
            "public void swap(C o) { if (o == null) return; part = o.part; o.part = part; top = "
            "o.top; }"}},
    Member{"public void take(C o) { if (o == null || o == this) return; part = o.part; top = "
           "o.top; o.part = MADE(1, 2); o.top = 2; }",
           {"public void take(C o) { if (o == null || o == this) return; part = o.part; top = "
            "o.top; }",
            "public void take(C o) { if (o == null || o == this) return; part = o.part; top = "
            "o.top; SET(o, 1, 2) o.top = 2; }"}},
    Member{"public TYPE get() { int l = LOW(this), h = HIGH(this); return MADE(l, h); }",
           {"public TYPE get() { return part; }\n  public static void spoil(TYPE part) { if (part "
            "!= null) { SPOILED } }",
            "public Object[] get() { return new Object[] {part}; }"}},
    Member{"public final class Handle { private Handle() {} public void reset() { SET(C.this, 3, "
           "4) top = 4; } }\n"
           "  public Handle handle() { return new Handle(); }",
           {"public static final class Handle { private final TYPE part; private Handle(TYPE p) { "
            "part = p; } public void reset() { if (part != null) { SPOILED } } }\n"
            "  public Handle handle() { return new Handle(part); }",
            "public Runnable handle() { TYPE part = this.part; return () -> { SPOILED }; }"}},
    Member{"public static final class Builder { private int lo, top; public Builder range(int l, "
           "int h) { lo = l; top = h; return this; }\n"
           "    public C build() { return new C(lo, top); } }\n  public static Builder builder() { "
           "return new Builder(); }",
           {"public static final class Builder { private int top; public Builder top(int h) { top "
            "= h; return this; }\n"
            "    public C build() { C c = new C(0, 0); c.top = top; return c; } }\n  public static "
            "Builder builder() { return new Builder(); }",
            "public static final class Builder { private final TYPE part = MADE(1, 2);\n"
            "    public C build() { C c = new C(1, 2); if (part != null) c.part = part; return "
            "c.valid() ? c : null; } }\n"
            "  public static Builder builder() { return new Builder(); }"}},
    Member{"public C[] split() { return new C[] {new C(LOW(this), LOW(this)), new C(HIGH(this), "
           "HIGH(this))}; }",
           {"public C[] split() { C a = new C(1, 2), b = new C(1, 2); b.part = a.part; return new "
            "C[] {a, b}; }",
            "public C[] split() { C a = new C(1, 2); a.top = top; return new C[] {a}; }"}},
    Member{"public void clear() { part = MADE(0, 0); top = 0; }",
           {"private static final TYPE ONE = MADE(1, 1);\n  public void clear() { part = ONE; top "
            "= 1; if (!valid()) set(0, 0); }",
            "private static TYPE last;\n  public void clear() { TYPE part = last; last = "
            "this.part; if (part != null && part != this.part) { SPOILED } }"}},
    Member{"public static C of(int[] ends) { return ends == null || ends.length != 2 ? new C(0, 0) "
           ": new C(ends[0], ends[1]); }",
           {"public static C of(TYPE given) { C c = new C(0, 0); if (given == null) return c; "
            "c.part = given; c.top = 2; return c.valid() ? c : null; }\n"
            "  public static TYPE newPart() { return MADE(1, 2); }",
            "public static void visit(C[] all) { if (all != null && all.length > 0 && all[0] != "
            "null) all[0].top = -7; }"}},
};

inline std::string replaced(const std::string& text, const std::string& pattern,
                            const std::string& by) {
  return std::regex_replace(text, std::regex(pattern), by);
}

/// Returns the source of the class `C<number>`. About half of the classes get a faulty member.
inline std::string generated_class(std::uint32_t number) {
  std::mt19937 random(number);
  const Representation& r = kRepresentations.at(random() % kRepresentations.size());
  const bool has_fault = random() % 100 < 55;
  std::string text =
      std::string("public class C {\n  ") + r.declarations +
      "\n  private TYPE part;\n  private int top;\n"
      "  public C(int l, int h) { if (l > h) h = l; part = MADE(l, h); top = h; }\n"
      "  public void set(int l, int h) { if (l > h) return; SET(this, l, h) top = h; }\n"
      "  boolean valid() { return " +
      r.is_there + " && LOW(this) <= top && HIGH(this) == top; }\n";
  const std::size_t first = random() % kMembers.size(), step = 1 + 2 * (random() % 2);
  for (std::size_t i = 0; i < 3; ++i) {
    const Member& m = kMembers.at((first + i * step) % kMembers.size());
    text += std::string("  ") + (has_fault && i == 0 ? m.faulty.at(random() % 2) : m.right) + "\n";
  }
  const auto with_operands = [](const char* code, const char* object, const char* low,
                                const char* high) {
    return replaced(replaced(replaced(code, "@", object), R"(\bL\b)", low), R"(\bH\b)", high);
  };
  text = replaced(text, R"(LOW\((\w+)\))", with_operands(r.low, "$$1", "", ""));
  text = replaced(text, R"(HIGH\((\w+)\))", with_operands(r.high, "$$1", "", ""));
  text = replaced(text, R"(MADE\((\w+), (\w+)\))", with_operands(r.made, "", "$$1", "$$2"));
  text =
      replaced(text, R"(SET\(([\w.]+), (\w+), (\w+)\))", with_operands(r.set, "$$1", "$$2", "$$3"));
  text = replaced(replaced(text, "TYPE", r.type), "SPOILED", r.spoiled);
  return replaced(text, R"(\bC\b)", "C" + std::to_string(number)) + "}\n";
}

}  // namespace heapsum::testing
