# SPDX-License-Identifier: Apache-2.0
"""Generates programs in which an object of a private class may reach a caller, and the caller that takes all that it can get."""
import random
from dataclasses import dataclass

from source import APP, IMPORTS, Lines, Program, block

CALLER = "p/Replay.java"


@dataclass(frozen=True)
class Route:
    """A way out for the object #v. `taken` is the caller's expression for what it gets; it may use the list `mine`."""

    members: str
    taken: str
    extends: str = ""


SUPERTYPES = [
    Route('public App() { put("a", #v); }', "new App()", "HashMap<String, App.Op>"),
    Route("public App() { add(#v); }", "new App()", "ArrayList<App.Op>"),
    Route('public App() { List<Op> row = new ArrayList<>(); put("a", row); get("a").add(#v); }', "new App()",
          "HashMap<String, List<App.Op>>"),
    Route("public static final class Table extends LinkedList<Op> { public Table() { addFirst(#v); } }", "new App.Table()"),
    Route("public static class Base<T> extends ArrayList<T> { }\n"
          "public static final class Table extends Base<Op> { public Table() { add(#v); } }", "new App.Table()"),
    Route("public static final class Table extends ArrayList<Op> { private Table() { } }\n"
          "public static Table table() { Table all = new Table(); List<Op> same = all; same.add(#v); return all; }",
          "App.table()"),
    Route("public interface Ops extends List<Op> { }\n"
          "private static final class Own extends ArrayList<Op> implements Ops { Own() { add(#v); } }\n"
          "public static Ops ops() { return new Own(); }", "App.ops()"),
]
BOUNDS = [
    Route("public static void fill(Map<String, ? extends Collection<Op>> to) {"
          ' Collection<Op> row = to == null ? null : to.get("a"); if (row != null) row.add(#v); }',
          'after(() -> App.fill(new HashMap<>(Map.of("a", mine))), mine)'),
    Route("public static void fill(List<? extends List<? super Op>> to) {"
          " if (to != null && !to.isEmpty() && to.get(0) != null) to.get(0).add(#v); }",
          "after(() -> App.fill(new ArrayList<>(List.of(mine))), mine)"),
    Route("public static <C extends Collection<Op>> void fill(List<C> to) {"
          " if (to != null && !to.isEmpty() && to.get(0) != null) to.get(0).add(#v); }",
          "after(() -> App.fill(new ArrayList<>(List.of(mine))), mine)"),
    Route("public static <C extends RandomAccess & List<Op>> void fill(Map<String, C> to) {"
          ' C row = to == null ? null : to.get("a"); if (row != null) row.add(#v); }',
          'after(() -> App.fill(new HashMap<>(Map.of("a", mine))), mine)'),
    Route("public static void fill(Supplier<? extends List<Op>> to) {"
          " List<Op> row = to == null ? null : to.get(); if (row != null) row.add(#v); }",
          "after(() -> App.fill(() -> mine), mine)"),
    Route("public static final class Filler<C extends List<Op>> { public void fill(List<C> to) {"
          " if (to != null && !to.isEmpty() && to.get(0) != null) to.get(0).add(#v); } }",
          "after(() -> new App.Filler<ArrayList<App.Op>>().fill(new ArrayList<>(List.of(mine))), mine)"),
]
CAUSES = [
    Route("public static Exception make() { Exception e = new IllegalStateException(); e.initCause(#v); return e; }",
          "App.make()"),
    Route("public static IllegalStateException make() { IllegalStateException e = new IllegalStateException();"
          " e.initCause(#v); return e; }",
          "App.make()"),
    Route('public static IllegalArgumentException make() { return new IllegalArgumentException("a", #v); }', "App.make()"),
    Route("public static final class Refused extends Exception { }\n"
          "public static Refused make() { Refused e = new Refused(); e.initCause(#v); return e; }", "App.make()"),
    Route("public static List<Error> make() { List<Error> all = new ArrayList<>(); all.add(new Error());"
          " all.get(0).initCause(#v); return all; }",
          "App.make()"),
]
COLLECTIONS = [
    Route("public static Map<String, List<Op>> all() { Map<String, List<Op>> all = new HashMap<>();"
          ' all.computeIfAbsent("a", k -> new ArrayList<>()).add(#v); return all; }', "App.all()"),
    Route("public static List<List<Op>> all() { List<List<Op>> all = new ArrayList<>(); all.add(new ArrayList<>());"
          " all.get(0).add(#v); return all; }", "App.all()"),
    Route("public static List<Op[]> all() { List<Op[]> all = new ArrayList<>(); all.add(new Op[1]); all.get(0)[0] = #v;"
          " return all; }",
          "App.all()"),
    Route("public static List<? extends Map<String, ? extends Op>> all() { List<Map<String, Op>> all = new ArrayList<>();"
          ' all.add(new HashMap<>()); for (Map<String, Op> one : all) one.put("a", #v); return all; }', "App.all()"),
    Route("public static Optional<List<Op>> all() { Optional<List<Op>> all = Optional.of(new ArrayList<>());"
          " all.get().add(#v); return all; }",
          "App.all()"),
    Route("public static Deque<Collection<Op>> all() { Deque<Collection<Op>> all = new ArrayDeque<>();"
          " all.push(new LinkedList<>());"
          " all.peek().add(#v); return all; }", "App.all()"),
]


@dataclass(frozen=True)
class Subject:
    """A type that callers can name, with a method that a private class #c implements by #b."""

    type: str
    declaration: str
    faulty: str
    correct: str
    harmless_call: str  # on the object #v


OPERATION = Subject("Op", "private static final class #c implements Op { public int apply(int n) { return #b; } }",
                    "12 / n", "n / 12", "#v.apply(4)")
EXCEPTION = Subject("Exception", "private static final class #c extends Exception { private final int[] lines; "
                    "#c(int n) { lines = new int[n & 1]; } @Override public String getMessage() { return #b; } }",
                    'lines[0] == 0 ? "a" : "b"', '"a"', "#v.getMessage().length()")

# The object stays inside the class.
KEEPERS = ["#t kept = #v; return #u;", "List<#t> all = new ArrayList<>(); all.add(#v); #t kept = all.get(0); return #u;",
           'Map<String, #t> all = new HashMap<>(); all.put("a", #v); #t kept = all.get("a"); return #u;',
           "#t[] all = {#v}; #t kept = all[0]; return #u;"]

TAKER = [
    *block("static Object after(Runnable call, Object mine)", ["call.run();", "return mine;"]),
    *block("static void take(Object got)", [
        "if (got instanceof App.Op op) for (int n = -1; n <= 1; n++) op.apply(n);",
        "if (got instanceof Map<?, ?> map) take(map.values());",
        "if (got instanceof Iterable<?> all) for (Object one : all) take(one);",
        "if (got instanceof Object[] all) for (Object one : all) take(one);",
        "if (got instanceof Optional<?> one) take(one.orElse(null));",
        "if (got instanceof Throwable e) e.getMessage();",
        "if (got instanceof Throwable e) take(e.getCause());"])]


def filled(template: str, **parts: str) -> str:
    for letter, part in parts.items():
        template = template.replace("#" + letter, part)
    return template


def exposure_program(seed: int) -> tuple[Program, Lines]:
    """Returns the program and the source of its caller. The object that leaves is faulty in half of the programs. In half of the
    others a faulty object of the same type stays inside."""
    choices = random.Random(f"exposure {seed}")
    routes = choices.choice([SUPERTYPES, BOUNDS, CAUSES, COLLECTIONS])
    route, subject = choices.choice(routes), EXCEPTION if routes is CAUSES else OPERATION
    is_faulty = choices.random() < 0.5

    def declared(name: str, body: str) -> str:
        return filled(subject.declaration, c=name, b=body)

    def made(name: str, size: int) -> str:
        return f"new {name}({size if subject is EXCEPTION else ''})"

    members = ["public interface Op { int apply(int n); }", declared("Given", subject.faulty if is_faulty else subject.correct),
               *filled(route.members, v=made("Given", 0)).split("\n")]
    if choices.random() < 0.5:
        members.append(f"public static int inner() {{ return {filled(subject.harmless_call, v=made('Given', 1))}; }}")
    if not is_faulty and choices.random() < 0.5:
        use = filled(subject.harmless_call, v="kept") if choices.random() < 0.5 else "kept == null ? 0 : 1"
        keeper = filled(choices.choice(KEEPERS), t=subject.type, v=made("Kept", 1), u=use)
        members += [declared("Kept", subject.faulty), f"public static int keeps() {{ {keeper} }}"]
    head = "public final class App" + (f" extends {route.extends}" if route.extends else "")
    main = block("public static void main(String[] arguments)",
                 ["ArrayList<App.Op> mine = new ArrayList<>();", f"take({route.taken});"])
    return (Program({APP: ["package p;", *IMPORTS, *block(head, members)]}),
            ["package p;", *IMPORTS, *block("public class Replay", [*TAKER, *main])])
