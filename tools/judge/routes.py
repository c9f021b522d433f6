# SPDX-License-Identifier: Apache-2.0
"""The paths by which a value, or control, gets to the statements that use it. Routes nest at random."""
from collections.abc import Callable
from dataclasses import dataclass, field, replace

from source import Builder, JavaClass, Lines, block, simple

# Names that tools may confuse with those of constructors, of generated members, or of the JDK's methods.
HELPER_NAMES = ["init", "init", "init$", "lambda$", "access$", "is", "new_", "main", "valueOf", "help"]


@dataclass(frozen=True)
class Value:
    type: str
    expression: str


@dataclass(frozen=True)
class Scope:
    """The method that statements are written for."""

    b: Builder
    home: JavaClass
    parameters: list[Value] | None = None  # None in an initialiser
    detours: float = 0.0  # the probability of each further route
    locals: list[str] = field(default_factory=list)  # declarations that go first

    def ask(self, of: str) -> str | None:
        """Adds a parameter, if there can be one more."""
        if self.parameters is None or len(self.parameters) >= 3:
            return None
        self.parameters.append(Value(of, self.b.fresh("a")))
        return self.parameters[-1].expression

    def direct(self) -> "Scope":
        return replace(self, detours=0.0)


def signature(parameters: list[Value]) -> str:
    return ", ".join(f"{one.type} {one.expression}" for one in parameters)


Body = Callable[[Scope], Lines]
Use = Callable[[Scope, str], Lines]


def conduit(scope: Scope, value: Value) -> str:
    """Returns an expression that has, or seems to have, the same reference as its value."""
    b, of, e = scope.b, value.type, value.expression
    kind = b.pick(["expression"] * 5 + ["helper", "generic", "dispatch"])
    name = b.fresh("pass")
    if kind == "expression":
        forms = ["Objects.<#T>requireNonNull(#e)", "Optional.<#T>ofNullable(#e).orElse(null)", "((Supplier<#T>) () -> #e).get()",
                 "Collections.<#T>singletonList(#e).get(0)", "new AtomicReference<#T>(#e).get()"]
        if "<" not in of:
            forms += ["((#T) (Object) #e)", "(new #T[] {#e})[0]", "#T.class.cast(#e)"]
        return b.fill(b.pick(forms), T=of, e=e)
    if kind == "dispatch":
        # A package-private method of another package is not overridden (JVMS 5.4.5).
        base, inner = b.declare_elsewhere("q", "Gate"), b.fresh("open")
        access, lost = b.pick(["", "", "protected "]), b.pick(["null", "value"])
        base.add(*block(f"{access}<T> T {inner}(T value)", [f"return {lost};"]))
        base.add(*block(f"public <T> T {name}(T value)", [f"return {inner}(value);"]))
        derived = b.declare("Door", "class", f" extends {base.name}")
        derived.add(*block(f"{access}<T> T {inner}(T value)", [f"return {b.pick(['value', 'value', 'null'])};"]))
        return f"new {derived.name}().<{of}>{name}({e})"
    head = f"<T> T {name}(T value)" if kind == "generic" else f"{of} {name}({of} value)"
    scope.home.add(*block(f"private static {head}", ["return value;"]))
    return f"{scope.home.name}.{f'<{of}>' if kind == 'generic' else ''}{name}({e})"


def in_place(scope: Scope, body: Body) -> Lines:
    """Runs the body in a statement or a nested function that sees the same variables."""
    b = scope.b
    kind = b.pick(["lambda", "anonymous", "callback", "finally", "catch", "swallow", "monitor", "loop", "loop",
                   "switch", "resource", "later"])
    name, lines = b.fresh("x"), body(replace(scope, detours=0.7) if kind == "loop" else scope)
    if kind == "lambda":
        return [*block(f"Runnable {name} = () ->", lines, "};"), f"{name}.run();"]
    if kind == "anonymous":
        return block("new Object()", block(f"void {name}()", lines), f"}}.{name}();")
    if kind == "callback":
        base, head, result, call = b.pick([
            ("Object", "String toString()", '""', "String.valueOf(#e);"),
            ("Object", "String toString()", '""', 'String #n = "" + #e;'),
            ("Object", "int hashCode()", "0", "Objects.hashCode(#e);"),
            ("Object", f"boolean equals(Object {name}o)", "false", "Arrays.asList(1, 2).contains(#e);"),
            ("Exception", "Throwable fillInStackTrace()", "this", "#e.getClass();"),
            ("Exception", "String getMessage()", '""', "#e.toString();")])
        return [*block(f"Object {name} = new {base}()", block(f"public {head}", [*lines, f"return {result};"]), "};"),
                b.fill(call, e=name)]
    if kind in ("finally", "catch"):
        risk = [f"int {name} = 1 / {scope.ask('int') or '1'};"]
        return [*block("try", risk), *block("finally" if kind == "finally" else f"catch (ArithmeticException {name})", lines)]
    if kind == "swallow":
        return [*block("try", lines), f"catch ({b.pick(['RuntimeException', 'NullPointerException'])} {name}) {{ }}"]
    if kind == "monitor":
        return block(f"synchronized ({scope.home.name}.class)", lines)
    if kind == "loop":
        return block(f"for (int {name} = 0; {name} < {scope.ask('int') or '60'} && {name} < 500; {name}++)",
                     block(f"if ({name} == {b.pick([0, 2, 50, 50])})", lines))
    if kind == "switch":
        return block(f"switch ({scope.ask('int') or '1'})", block("case 1:", lines))
    if kind == "resource":
        face = b.declare("Lease", "interface", " extends AutoCloseable")
        face.add("void close();")
        return [*block(f"{face.name} {name} = () ->", lines, "};"), f"try ({face.name} {name}r = {name}) {{ }}"]
    queue = b.declare("Queue")
    queue.add("static Runnable pending;")
    queue.add(*block(f"static void {b.fresh('flush')}()", block("if (pending != null)", ["pending.run();"])))
    return block(f"{queue.name}.pending = () ->", lines, "};")


def in_other_method(scope: Scope, value: Value | None, use: Use, is_private: bool) -> Lines:
    """Passes the value to a new method or constructor. `is_private` says that the use names a private member."""
    b = scope.b
    kind = b.pick(["helper", "helper", "constructor", "virtual"] + ([] if is_private else ["peer"]))
    home = b.declare_elsewhere("p", "Peer") if kind == "peer" else scope.home
    own = [Value(value.type, b.fresh("a"))] if value else []
    known = len(scope.parameters or [])
    lines = use(replace(scope, home=home), own[0].expression if own else "")
    asked = (scope.parameters or [])[known:]
    formal = signature(own + asked)
    actual = ", ".join(one.expression for one in ([value] if value else []) + asked)
    if kind in ("helper", "peer"):
        name, tag = b.fresh("help"), ""
        if kind == "helper" and b.chance(0.6):
            # The helper overloads another method; a parameter of a new class keeps the signatures apart.
            name, marker = b.pick(HELPER_NAMES), b.declare("Key").name
            home.add(f"private static void {name}({marker} key, {marker} other) {{ }}")
            formal, tag = ", ".join(filter(None, [formal, f"{marker} {b.fresh('a')}"])), f"({marker}) null"
        home.add(*block(f"{'private ' if kind == 'helper' else ''}static void {name}({formal})", lines))
        return [f"{home.name}.{name}({', '.join(filter(None, [actual, tag]))});"]
    if kind == "constructor":
        worker = b.declare("Worker", "private class", inside=home)
        worker.add(*block(f"{simple(worker.name)}({formal})", lines))
        return [f"new {worker.name}({actual});"]
    name = b.fresh("work")
    base = b.declare("Task", "private class", inside=home)
    base.add(f"void {name}({formal}) {{ }}")
    worker = b.declare("Worker", "private class", f" extends {base.name}", home)
    worker.add(*block(f"void {name}({formal})", lines))
    return [f"(({base.name}) new {worker.name}()).{name}({actual});"]


def in_initialiser(scope: Scope, body: Body) -> Lines:
    """Runs the body in a class initialiser, by a statement that does or does not trigger it (JVMS 5.5)."""
    b = scope.b
    lines = body(replace(scope, parameters=None))
    if b.chance(0.65):
        lazy = b.declare("Lazy", "private class", inside=scope.home)
        lazy.add(*block("static", lines))
        lazy.add("static final int CONSTANT = 1;")
        lazy.add("static void load() { }")
        child = b.declare("Child", "private class", f" extends {lazy.name}", scope.home)
        triggers = ["#e.load();", "#e.load();", "new #e();", f"new {child.name}();", "int #n = #e.CONSTANT;"]
        return [b.fill(b.pick(triggers), e=lazy.name)]
    name = b.fresh("start")
    scope.home.add(*block(f"private static int {name}()", [*lines, "return 1;"]))
    face = b.declare("Early", "private interface", inside=scope.home)
    face.add(f"int STARTED = {scope.home.name}.{name}();")
    if b.chance(0.6):
        face.add("default void idle() { }")
    child = b.declare("Child", "private class", f" implements {face.name}", scope.home)
    return [b.pick([f"new {child.name}();", f"int {b.fresh('x')} = {face.name}.STARTED;"])]


def handed_over(scope: Scope, value: Value, use: Use) -> Lines:
    """Gives the value to a loop, a callback, an exception or a static field, and takes it back."""
    b, of, e, name = scope.b, value.type, value.expression, scope.b.fresh("x")
    kind = b.pick(["each", "callback", "exception", "static"])
    if kind == "each":
        return block(f"for ({of} {name} : Collections.<{of}>singletonList({e}))", use(scope, name))
    if kind == "callback":
        source = b.pick([f"Optional.<{of}>ofNullable({e}).ifPresent", f"Collections.<{of}>singletonList({e}).forEach"])
        return block(f"{source}({name} ->", use(scope, name), "});")
    if kind == "exception":
        signal = b.declare("Signal", "class", " extends Exception")
        signal.add(f"final {of} load;")
        signal.add(*block(f"{simple(signal.name)}({of} load)", ["this.load = load;"]))
        return [*block("try", [f"throw new {signal.name}({e});"]),
                *block(f"catch ({signal.name} {name})", use(scope, f"{name}.load"))]
    shelf = b.declare("Shelf")
    shelf.add(f"static {of} kept;")
    return [f"{shelf.name}.kept = {e};", *use(scope, f"{shelf.name}.kept")]


def route(scope: Scope, value: Value | None, use: Use, is_private: bool = False) -> Lines:
    """Returns statements that bring a reference to `use`. Without a value, only control gets there."""
    b = scope.b
    if not b.chance(scope.detours):
        return use(scope, value.expression if value else "")
    scope = replace(scope, detours=scope.detours * 0.6)

    def onward(inner: Scope, expression: str) -> Lines:
        return route(inner, value and Value(value.type, expression), use, is_private)

    kind = b.pick(["place", "place", "method", "method"] + (["conduit", "conduit", "hand"] if value else ["initialiser"] * 2))
    if kind == "place":
        return in_place(scope, lambda inner: onward(inner, value.expression if value else ""))
    if kind == "method":
        return in_other_method(scope, value, onward, is_private)
    if value is None:
        return in_initialiser(scope, lambda inner: onward(inner, ""))
    return onward(scope, conduit(scope, value)) if kind == "conduit" else handed_over(scope, value, onward)
