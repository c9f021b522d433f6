# SPDX-License-Identifier: Apache-2.0
"""A grammar of expressions and statements for the methods of a class family. Loops and recursions take at most three steps."""
from collections.abc import Callable
from dataclasses import dataclass, field

from routes import Value
from source import Builder, JavaClass, Lines, block

# A string that is longer than the default bound. Values.java passes it too.
LONG_STRING = '"abcdefghijkl"'
# The objects that a caller can pass to be written, with statements on them. #i is an int and #s is a string.
SINKS = {
    "java.io.Writer": ["#e.write(#s);", "#e.append(#s);", "#e.flush();"],
    "java.io.PrintWriter": ["#e.print(#s);", "#e.println(#s);", "#e.write(#s);", "#e.close();"],
    "java.io.OutputStream": ["#e.write(#i);", "#e.write(#i);", "#e.flush();", "#e.close();"],
    "StringBuilder": ["#e.append(#s);", "#e.setLength(0);"],
    "List<String>": ["#e.add(#s);", "#e.clear();"],
    "AtomicInteger": ["#e.set(#i);", "#e.addAndGet(#i);"],
}
# Calls of the method #m of class #T on #e.
DISPATCHES = ["#e.#m()", "#e.#m()", "#e.#m()", "((IntSupplier) #e::#m).getAsInt()", "((IntSupplier) () -> #e.#m()).getAsInt()",
              "((ToIntFunction<#T>) #T::#m).applyAsInt(#e)", "OptionalInt.empty().orElseGet(#e::#m)"]
# The methods of Object that a family may override, with int expressions in which the JDK calls them.
CALLBACKS = {
    "hashCode": ["Objects.hashCode(#e)", "Optional.of(#e).hashCode()", "(Objects.hash(#e) - 31)"],
    "toString": ["String.valueOf(#e).length()", "new StringBuilder().append(#e).length()", '("" + #e).length()'],
}
COMPARISONS = ["(Object) #a == #b", "(Object) #a != #b", "(Object) #a != #b", "Objects.equals(#a, #b)",
               "(#a != null && #a.equals(#b))"]


@dataclass
class Family:
    """A class and its subclasses. It uses only a few features, since one that heapsum leaves open would hide the others."""

    b: Builder
    features: set[str]
    classes: list[JavaClass]  # the root comes first
    numbers: list[str] = field(default_factory=list)  # int fields and elements; #e is the object
    variables: list[str] = field(default_factory=list)  # those that can be assigned
    references: list[Value] = field(default_factory=list)
    virtuals: list[str] = field(default_factory=list)

    @property
    def root(self) -> JavaClass:
        return self.classes[0]


class Body:
    """Writes the code of one method of the family's root, and collects the parameters that it needs."""

    def __init__(self, family: Family, is_static: bool) -> None:
        self.family, self.b, self.is_static = family, family.b, is_static
        self.parameters: list[Value] = []

    def _choose(self, rules: list[tuple[str, Callable[[], str]]]) -> str:
        """Applies a rule that needs no feature, or more often one of the family's features."""
        special = [rule for feature, rule in rules if feature in self.family.features]
        return self.b.pick(special if special and self.b.chance(0.6) else [rule for feature, rule in rules if not feature])()

    def parameter(self, of: str, reuse: float = 0.8) -> str:
        known = [one.expression for one in self.parameters if one.type == of]
        if known and self.b.chance(reuse):
            return self.b.pick(known)
        self.parameters.append(Value(of, self.b.fresh("a")))
        return self.parameters[-1].expression

    def constant(self) -> str:
        return self.b.pick(["1", "1", "1", "2", "3"])

    def reference(self, of: str) -> str:
        """Returns the receiver, a field or a parameter. `of` is Object or the root."""
        b, family = self.b, self.family
        fields = [b.fill(one.expression, e="this") for one in family.references if of in ("Object", one.type)]
        if not self.is_static and b.chance(0.6):
            return b.pick(["this", *fields])
        return self.parameter(of if of == "Object" and "values" in family.features else b.pick(family.classes).name, 0.2)

    def _on_object(self, template: str, guarded: str) -> str:
        is_own = not self.is_static and "links" not in self.family.features
        e = "this" if is_own or "#e" not in template else self.reference(self.family.root.name)
        if e == "this":
            return self.b.fill(template, e=e)
        return self.b.fill(guarded, e=e, v=self.b.fill(template, e=f"(({self.family.root.name}) {e})"))

    def _read(self, template: str) -> str:
        return self._on_object(template, "(#e == null ? 1 : #v)")

    def _virtual_call(self) -> str:
        name = self.b.pick(self.family.virtuals)
        return self._read(self.b.fill(self.b.pick(CALLBACKS.get(name, DISPATCHES)), m=name, T=self.family.root.name))

    def _recursion(self) -> str:
        name = self.b.fresh("down")
        step = f"return n {self.b.pick(['+', '*'])} {name}(n - 1);"
        self.family.root.add(*block(f"private static int {name}(int n)", [f"if (n <= 0) return {self.constant()};", step]))
        return f"{name}({self.parameter('int')} & 3)"

    def _lazy_constant(self) -> str:
        """Reads a field of a new class, whose initializer may have an effect."""
        b, name = self.b, self.b.fresh("f")
        home = b.declare("Lazy", b.pick(["class", "private class"]), inside=self.family.root)
        home.add(f"static int {name} = {self.constant()};")
        effects = [f"{one} += 1;" for one in self.family.variables if "#e" not in one]
        home.add(*block("static", [b.pick([*effects, 'System.out.print("a");', 'System.err.print("a");'])]))
        return f"{home.name}.{name}"

    def number(self, depth: int = 1) -> str:
        b = self.b
        if depth > 0 and b.chance(0.3):
            return f"({self.number(depth - 1)} {b.pick(['+', '+', '-'])} {self.number(depth - 1)})"
        return self._choose([
            ("", self.constant), ("", lambda: self.parameter("int")), ("", lambda: self._read(b.pick(self.family.numbers))),
            ("overrides", self._virtual_call), ("callbacks", self._virtual_call), ("recursion", self._recursion),
            ("initializers", self._lazy_constant)])

    def string(self) -> str:
        return self.b.pick(['"a"', '"b"']) if self.b.chance(0.7) else f'({self.condition()} ? "a" : "b")'

    def _comparison(self) -> str:
        b = self.b
        form = b.pick(COMPARISONS)
        if b.chance(0.3):
            form = f"({form}) {b.pick(['==', '!=', '||'])} ({b.pick(COMPARISONS)})"
        return b.fill(form, a=self.reference("Object"), b=self.reference("Object"))

    def condition(self) -> str:
        b = self.b
        return self._choose([
            ("", lambda: f"{self.number(0)} {b.pick(['<', '>', '==', '!='])} {b.pick(['0', '0', '1'])}"),
            ("identity", self._comparison), ("values", self._comparison),
            ("links", lambda: f"!((Object) {self.reference('Object')} instanceof {b.pick(self.family.classes).name})"),
            ("strings", lambda: b.pick(['"a"', LONG_STRING]) + f".equals({self.parameter('String')})")])

    def _assignment(self) -> str:
        target, name = self.b.pick(self.family.variables), self.b.pick(["=", "=", "+=", "-="])
        return self._on_object(f"{target} {name} {self.number()};", "if (#e != null) #v")

    def _link(self) -> str:
        target = self.b.pick(self.family.references)
        return self._on_object(f"{target.expression} = {self.reference(target.type)};", "if (#e != null) #v")

    def _write(self) -> str:
        b = self.b
        of = b.pick([one.type for one in self.parameters if one.type in SINKS] or list(SINKS))
        form = b.pick(SINKS[of])
        return b.fill(f"if (#e != null) {form}", e=self.parameter(of), i=self.number(0) if "#i" in form else "",
                      s=self.string() if "#s" in form else "")

    def _print(self) -> str:
        shown = self.reference(self.family.root.name) if "toString" in self.family.virtuals else self.string()
        return f"System.{self.b.pick(['out', 'out', 'err'])}.{self.b.pick(['print', 'println'])}({shown});"

    def _monitor(self) -> str:
        lock = f"{self.family.root.name}.class" if self.is_static else "this"
        return self.b.fill(self.b.pick(["#e.notifyAll();", "#e.notify();", "assert Thread.holdsLock(#e);"]), e=lock)

    def risk(self) -> str:
        """Returns a statement that may fail."""
        if self.b.chance(0.3):
            return f"int {self.b.fresh('x')} = 6 / {self.number(0)};"
        return self.b.pick(["assert {};", "if (!({})) throw new IllegalStateException();"]).format(self.condition())

    def statement(self) -> Lines:
        b = self.b
        if b.chance(0.4 if self.family.features & {"strings", "values"} else 0.1):
            return block(f"if ({self.condition()})", self.statement())
        if "control" in self.family.features and b.chance(0.4):
            if b.chance(0.4):
                return block(b.fill("for (int #n = 0; #n < (#p & 3); #n++)", p=self.parameter("int")), [self._assignment()])
            handler = b.pick(["finally", f"catch (IllegalStateException {b.fresh('x')})"])
            return [*block("try", [self.risk(), *self.statement()]), *block(handler, self.statement())]
        return [self._choose([("", self._assignment), ("", self._assignment), ("", self.risk), ("links", self._link),
                              ("values", self._link), ("sinks", self._write), ("printing", self._print),
                              ("monitors", self._monitor)])]
