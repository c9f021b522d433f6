# SPDX-License-Identifier: Apache-2.0
"""A cell is one piece of state: a home, a chain of holders and a leaf, with methods that write, leak and observe it."""
from collections.abc import Callable
from dataclasses import dataclass, replace

from holders import array, random_shape, value
from leaves import PRIMITIVES, Shape
from owners import Owner
from routes import Scope, Value, route
from source import Builder, Lines, block

AtShape = Callable[[Scope, Shape, str], Lines]


@dataclass(frozen=True)
class Root:
    """A variable, or an expression, that leads to the cell. In `path`, #e is the object that owns it or the variable itself."""

    shape: Shape
    path: str
    base: str = ""  # the type of #e; empty for a static field
    is_assignable: bool = False
    is_private: bool = False


def shallow_copy(b: Builder, shape: Shape, e: str) -> tuple[Lines, str]:
    """Returns statements, and a variable with a holder that shares its content with `e`."""
    name = b.fresh("x")
    if shape.type.endswith("[]") and b.chance(0.6):
        made = shape.type.replace("[]", "[1]", 1)
        return [f"{shape.type} {name} = new {made};", f"System.arraycopy({e}, 0, {name}, 0, 1);"], name
    return [f"{shape.type} {name} = {b.fill(b.pick(shape.copies or ['#e']), e=e)};"], name


def descend(scope: Scope, start: tuple[Shape, str], steps: int, is_guarded: bool, at: AtShape) -> Lines:
    """Reads down through `steps` holders. With guards, no read fails."""
    b, (shape, expression) = scope.b, start

    def arrived(inner: Scope, e: str) -> Lines:
        name = b.fresh("x") if is_guarded or len(e) > 60 or b.chance(0.15) else e
        if steps == 0:
            lines = at(inner, shape, name)
        else:
            assert shape.inner
            copying, holder = shallow_copy(b, shape, name) if b.chance(0.15) else ([], name)
            read = b.fill(b.pick(shape.reads), e=holder)
            if steps == 1 and shape.inner.type == "Object" and not shape.inner.inner and b.chance(0.6):
                lines = copying + at(inner, shape.inner, read)
            else:
                lines = copying + descend(inner, (shape.inner, read), steps - 1, is_guarded, at)
        if is_guarded and not shape.is_primitive():
            lines = block(f"if ({' && '.join(filter(None, [f'{name} != null', b.fill(shape.present, e=name)]))})", lines)
        return lines if name == e else [f"{shape.type} {name} = {e};", *lines]

    return arrived(scope, expression) if shape.is_primitive() else route(scope, Value(shape.type, expression), arrived)


def failing_use(b: Builder, leaf: Shape, e: str) -> Lines:
    test = b.pick(leaf.tests)
    forms = [f"assert {test};", f"if (!({test})) throw new IllegalStateException();"]
    return [b.fill(b.pick(leaf.uses if leaf.uses and b.chance(0.6) else forms), e=e)]


def with_root(scope: Scope, root: Root, receiver: str, body: Callable[[Scope, str], Lines]) -> Lines:
    base = Value(root.base, receiver) if root.base else None
    if root.base and root.shape.is_primitive() and root.path == "#e":
        return body(scope, receiver)
    return route(scope, base, lambda inner, e: body(inner, inner.b.fill(root.path, e=e)), root.is_private)


def visit(scope: Scope, root: Root, receiver: str, shape: Shape, is_guarded: bool, at: AtShape) -> Lines:
    """Goes from the root to the holder or leaf `shape` of its chain."""
    steps = len(root.shape.chain()) - len(shape.chain())

    def body(inner: Scope, e: str) -> Lines:
        if not (root.is_private and inner.detours):
            return descend(inner, (root.shape, e), steps, is_guarded, at)
        name = inner.b.fresh("x")
        return [f"{root.shape.type} {name} = {e};", *descend(inner, (root.shape, name), steps, is_guarded, at)]
    return with_root(scope, root, receiver, body)


def new_value(scope: Scope, shape: Shape, is_good: bool, store: Callable[[str], str]) -> Lines:
    """Stores a constant or a parameter. A good parameter has passed a test, and may still be changed by the caller."""
    b = scope.b
    given = scope.ask(shape.type) if b.chance(0.35) else None
    if given is None:
        return [store(value(b, shape, is_good))]
    stored = b.fill(b.pick(shape.copies), e=given) if shape.copies and b.chance(0.3) else given
    if not is_good:
        return [store(stored)] if shape.is_primitive() or b.chance(0.3) else block(f"if ({given} != null)", [store(stored)])
    return descend(scope.direct(), (shape, given), len(shape.chain()) - 1, True,
                   lambda inner, leaf, e: block(f"if ({b.fill(b.pick(leaf.tests), e=e)})", [store(stored)]))


def write(scope: Scope, root: Root, receiver: str, is_good: bool) -> Lines:
    b = scope.b
    places = [one for one in root.shape.chain() if one.stores or one.damages and not is_good]
    if root.is_assignable and (not places or b.chance(0.35)):
        return with_root(scope, root, receiver, lambda inner, e: new_value(inner, root.shape, is_good, lambda v: f"{e} = {v};"))

    def at(inner: Scope, shape: Shape, e: str) -> Lines:
        if shape.damages and not is_good and (not shape.stores or b.chance(0.45)):
            return [b.fill(b.pick(shape.damages), e=e)]
        assert shape.inner
        return new_value(inner, shape.inner, is_good, lambda v: b.fill(b.pick(shape.stores), e=e, v=v))
    return visit(scope, root, receiver, b.pick(places), b.chance(0.5), at) if places else []


def touch(scope: Scope, shape: Shape, e: str) -> Lines:
    """Reads or dereferences a value without asking more of it, which tests the facts about the holders above it."""
    return [scope.b.fill(f"{shape.type} #n = #e;" if shape.is_primitive() else "#e.getClass();", e=e)]


def observe(scope: Scope, root: Root, receiver: str, is_guarded: bool) -> Lines:
    if not is_guarded and root.shape.inner and scope.b.chance(0.45 if root.base else 0.1):
        return visit(scope, root, receiver, scope.b.pick(root.shape.chain()), False, touch)
    return visit(scope, root, receiver, root.shape.chain()[-1], is_guarded, lambda inner, leaf, e: failing_use(inner.b, leaf, e))


class Cell:
    """State in a static or an instance field."""

    def __init__(self, owner: Owner) -> None:
        self.owner, self.b = owner, owner.b
        self.is_static = self.b.chance(0.4)
        self.shape = random_shape(self.b, 0.12)
        if not self.is_static and self.b.chance(0.5):
            # heapsum proves most about numbers and arrays that a field holds itself.
            self.shape = self.b.pick(PRIMITIVES)
            for _ in range(self.b.pick([0, 0, 1, 2])):
                self.shape = array(self.b, self.shape)
        self.roots = [self._static_field() if self.is_static else self._instance_field()]
        if self.b.chance(0.3):
            self.roots.append(self._second_name())

    def _static_field(self) -> Root:
        b, cls, of, name = self.b, self.owner.cls, self.shape.type, self.b.fresh("f")
        initial = value(b, self.shape, True)
        kind = b.pick(["inline"] * 4 + ["block", "holder", "interface", "lazy"])
        if kind == "interface":
            face = b.declare("Constants", "interface")
            face.add(f"{of} {name} = {initial};")
            return Root(self.shape, f"{face.name}.{name}")
        if kind == "lazy" and not self.shape.is_primitive():
            cls.add(f"private static {of} {name};")
            cls.add(*block(f"private static {of} {name}()", [f"if ({name} == null) {name} = {initial};", f"return {name};"]))
            return Root(self.shape, f"{cls.name}.{name}()", is_private=True)
        home = b.declare("Holder", "private class", inside=cls) if kind == "holder" else cls
        access, is_final = b.pick(["private ", "private ", "private ", "", "public "]), b.chance(0.7)
        declaration = f"{access}static {'final ' if is_final else ''}{of} {name}"
        if kind == "block":
            home.add(f"{declaration};")
            home.add(*block("static", [f"{name} = {initial};"]))
        else:
            home.add(f"{declaration} = {initial};")
        return Root(self.shape, f"{home.name}.{name}", "", not is_final, access == "private " or kind == "holder")

    def _instance_field(self) -> Root:
        b, owner, shape, name = self.b, self.owner, self.shape, self.b.fresh("f")
        access = b.pick(["private "] * 6 + ["", "protected "])
        modifier = b.pick(["final "] * 4 + [""] * 4 + ["transient ", "volatile "])
        declaration, initial = f"{access}{modifier}{shape.type} {name}", value(b, shape, True)
        root = Root(shape, f"#e.{name}", owner.cls.name, modifier != "final ", access == "private ")
        if b.chance(0.45):
            owner.cls.add(f"{declaration} = {initial};")
            return root
        owner.cls.add(f"{declaration};")
        source = initial
        if b.chance(0.5):
            source = b.fresh("a")
            owner.parameters.append(Value(shape.type, source))
            owner.arguments.append(initial)
            depth = len(shape.chain()) - 1
            owner.assignments += descend(Scope(b, owner.cls), (shape, source), depth, False, lambda inner, leaf, e: [
                f"if (!({b.fill(b.pick(leaf.tests), e=e)})) throw new IllegalArgumentException();"])
            source = b.fill(b.pick(shape.copies), e=source) if shape.copies and b.chance(0.5) else source
        owner.assignments.append(f"this.{name} = {source};")
        if modifier == "final ":
            owner.final_assignments.append(f"this.{name} = {initial};")
        owner.copied.append(f"this.{name} = {b.fill(b.pick([*shape.copies, '#e']), e=f'other.{name}')};")
        return root

    def _second_name(self) -> Root:
        """Adds a field that an initialiser points at the same state: an alias, a view or a lambda."""
        b, first, name = self.b, self.roots[0], self.b.fresh("f")
        shape, e = first.shape, b.fill(first.path, e=self.owner.this)
        head = "private static final" if self.is_static else "private final"
        path = f"{self.owner.cls.name if self.is_static else '#e'}.{name}"
        if shape.is_primitive() or b.chance(0.5) or not self.is_static and self.owner.assignments:
            self.owner.cls.add(f"{head} Supplier<{shape.boxed().type}> {name} = () -> {e};")
            return Root(shape, f"{path}.get()", first.base, False, True)
        if shape.inner and not shape.inner.is_primitive() and b.chance(0.4):
            shape, e = shape.inner, b.fill(b.pick(shape.reads), e=e)
        self.owner.cls.add(f"{head} {shape.type} {name} = {b.fill(b.pick([*shape.copies, '#e', '#e']), e=e)};")
        return Root(shape, path, first.base, False, True)

    def root(self) -> Root:
        return self.b.pick(self.roots)

    def observer(self, scope: Scope, receiver: str) -> Lines:
        b, leaf = self.b, self.shape.chain()[-1]
        kind = b.pick(["plain"] * 6 + ["after", "after", "tested", "tested", "alias", "identity"])
        quiet = replace(scope, detours=scope.detours / 3)
        if kind == "after":
            lines = write(scope, self.root(), receiver, True)
            if b.chance(0.4):
                lines += write(replace(scope, detours=0.8), self.root(), receiver, False)
            return lines + observe(quiet, self.root(), receiver, b.chance(0.3))
        if kind == "tested":
            return visit(scope.direct(), self.roots[0], receiver, leaf, True, lambda inner, shape, e: block(
                f"if ({b.fill(b.pick(leaf.tests), e=e)})", observe(quiet, self.roots[-1], receiver, b.chance(0.5))))
        root = self.root()
        shape = b.pick(root.shape.chain())
        given = scope.ask(shape.type) if kind != "plain" and not shape.is_primitive() else None
        if given and kind == "identity":
            return visit(quiet.direct(), root, receiver, shape, True, lambda inner, same, e: [f"assert {e} != {given};"])
        if given:
            # The argument is spoilt after the cell is repaired, which matters only if the two are one object.
            return (write(scope.direct(), root, receiver, True) + write(scope.direct(), Root(shape, given), "", False)
                    + observe(quiet, root, receiver, False))
        return observe(quiet, root, receiver, b.chance(0.25))

    def add_escape(self) -> None:
        """Adds a method that hands out a holder of the chain: itself, a view or a copy, perhaps inside another object."""
        b, root, scope = self.b, self.root(), self.owner.scope()
        shape, e = root.shape, b.fill(root.path, e=self.owner.this)
        while shape.inner and not shape.inner.is_primitive() and b.chance(0.3):
            shape, e = shape.inner, b.fill(b.pick(shape.reads), e=e)
        of = shape.boxed().type
        if b.chance(0.5) and shape.views + [(of, one) for one in shape.copies]:
            of, view = b.pick(shape.views + [(of, one) for one in shape.copies])
            e = b.fill(f"(({of}) {view})", e=e)
        result, statement = b.pick([("#T", "return #e;")] * 4 + [
            ("Object", "return #e;"), ("Object[]", "return new Object[] {#e};"), ("Supplier<#T>", "return () -> #e;"),
            ("Optional<#T>", "return Optional.<#T>ofNullable(#e);"), ("List<#T>", "return Collections.<#T>singletonList(#e);"),
            ("List<#T>", "#o.add(#e);"), ("Object[]", "#o[0] = #e;")])
        result = b.fill(result, T=of)
        out = scope.ask(result) if "#o" in statement else None
        self.owner.method(scope, "void" if out else result, "leak", [b.fill(statement, T=of, e=e, o=out or "")], self.is_static)

    def add_methods(self) -> None:
        """Adds few methods that can spoil the cell, and often none: one that heapsum sees would hide one that it misses."""
        b, owner = self.b, self.owner

        def spoil(scope: Scope, receiver: str) -> Lines:
            return write(scope, self.root(), receiver, False)

        def repair(scope: Scope, receiver: str) -> Lines:
            return write(scope, self.root(), receiver, True)

        def look(scope: Scope, receiver: str) -> Lines:
            return observe(scope, self.root(), receiver, False)

        owner.offer("look", lambda scope, receiver: look(scope.direct(), receiver), self.is_static, 0)
        for _ in range(b.pick([0, 1, 1, 2])):
            owner.offer("see", self.observer, self.is_static, 0.04)
        for kind in b.pick(["", "g", "b", "b", "b", "e", "e", "gb", "ge"] + ["", "", "g"] * (not self.is_static)):
            if kind == "e":
                self.add_escape()
            else:
                owner.offer("change", repair if kind == "g" else spoil, self.is_static, 0.3)
        if not self.is_static:
            owner.observers.append(look)
            owner.writers += [spoil, spoil, repair]


def add_transient_cell(owner: Owner) -> None:
    """Adds methods whose state is a parameter or a local variable."""
    b = owner.b
    is_parameter = b.chance(0.65)
    shape = random_shape(b, 0.6 if is_parameter else 0.1)
    if is_parameter and any(one.type.startswith("Iterator") for one in shape.chain()):
        is_parameter = False

    def script(scope: Scope, unused: str) -> Lines:
        name = (scope.ask(shape.type) if is_parameter else None) or b.fresh("x")
        if name.startswith("x"):
            scope.locals.append(f"{shape.type} {name} = {value(b, shape, b.chance(0.8))};")
        root = Root(shape, "#e", shape.type)
        lines = write(scope, root, name, b.chance(0.5)) if b.chance(0.3 if is_parameter else 0.8) else []
        return lines + (observe(scope, root, name, is_parameter) if not lines or b.chance(0.6) else [])

    for _ in range(b.pick([1, 2, 3])):
        owner.offer("test", script, True, 0)
