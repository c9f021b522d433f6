// SPDX-License-Identifier: Apache-2.0
// A plain check covers the methods of each private object that a caller can get, even if the class calls them harmlessly.
#include <string>
#include <vector>

#include "rows.hpp"

namespace heapsum::testing::exposed_objects_test {
namespace {

using defaults::Row;

class ExposedObjects : public ::testing::TestWithParam<Row> {};

TEST_P(ExposedObjects, AreCheckedAsCallersCanUseThem) {
  HS_NEEDS_JDK();
  defaults::expect_answer(GetParam());
}

/// The class has a private Part that returns the expression, and calls it once with 4.
std::string with_part(const std::string& result, const std::string& members,
                      const std::string& supertype = "Object") {
  return "public final class S extends " + supertype +
         " { public interface Op { int apply(int n); }\n"
         "private static final class Part implements Op { public int apply(int n) { return " +
         result + "; } }\npublic static int inner() { return new Part().apply(4); }\n" + members +
         " }";
}

// clang-format off
constexpr const char* kNested = "public static List<List<Op>> all() { List<List<Op>> all = new ArrayList<>(); all.add(new ArrayList<>()); all.get(0).add(new Part()); return all; }";
constexpr const char* kKeeps = " public static int keeps() { List<Op> own = new ArrayList<>(); own.add(new Part()); return own.get(0).apply(3); }";
const std::string kDetail = "public final class S { private static final class Detail extends Exception { final int[] lines = new int[0]; public String getMessage() { return lines[0] == 0 ? \"a\" : \"b\"; } }\n";
constexpr const char* kFails = "it fails at S.java:3";

const std::vector<Row> kRows = {
    {"InNestedCollection", with_part("12 / n", kNested), "check", 5, kFails},
    {"CorrectInNestedCollection", with_part("n / 12", kNested), "check", 0, "Part.apply"},
    {"CorrectWithCapturedVariable", "public final class S { public interface Op { int apply(int n); } public static List<List<Op>> all(int by) { List<List<Op>> all = new ArrayList<>(); all.add(new ArrayList<>()); Op op = new Op() { public int apply(int n) { return n + by; } }; op.apply(1); all.get(0).add(op); return all; } }", "check", 0, "safe"},
    {"InSuperclass", with_part("12 / n", "public S() { add(new Part()); }", "ArrayList<S.Op>"), "check", 5, kFails},
    {"InSuperclassOfSuperclass", with_part("12 / n", "public static class Base<T> extends ArrayList<T> { } public static final class Table extends Base<Op> { public Table() { add(new Part()); } }"), "check", 5, kFails},
    {"BesideSuperclassThatAdmitsIt", with_part("12 / n", kKeeps, "ArrayList<S.Op>"), "check", 0, "safe"},
    {"InBoundOfWildcard", with_part("12 / n", "public static void fill(List<? extends List<Op>> to) { if (to != null && !to.isEmpty() && to.get(0) != null) to.get(0).add(new Part()); }"), "check", 5, kFails},
    {"InBoundOfVariable", with_part("12 / n", "public static <C extends Collection<Op>> void fill(List<C> to) { if (to != null && !to.isEmpty() && to.get(0) != null) to.get(0).add(new Part()); }"), "check", 5, kFails},
    {"BesideBoundThatOnlyGives", with_part("12 / n", std::string("public static int count(List<? extends Op> from) { return from == null ? 0 : from.size(); }") + kKeeps), "check", 0, "safe"},
    {"BesideAnotherObjectThatLeaves", with_part("12 / n", "private static final class Same implements Op { public int apply(int n) { return n; } } public static Op same() { return new Same(); } public static int once() { return Optional.<Op>of(new Part()).get().apply(3); }"), "check", 0, "safe"},
    {"InAnOverrideOfTheCaller", with_part("12 / n", "public static class Teller { protected void on(Op op) { } public void tell() { on(new Part()); } }"), "check", 5, kFails},
    {"AsCause", kDetail + "public static Error make() { Error e = new Error(); e.initCause(new Detail()); return e; } }", "check", 5, "Detail.getMessage"},
    {"AsExceptionThatStaysInside", kDetail + "public static int count() { List<Exception> own = new ArrayList<>(); own.add(new Detail()); return own.size(); } public static Error make() { return new Error(); } }", "check", 0, "safe"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Ways, ExposedObjects, ::testing::ValuesIn(kRows), defaults::name_of_row);

}  // namespace
}  // namespace heapsum::testing::exposed_objects_test
