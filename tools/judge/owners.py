# SPDX-License-Identifier: Apache-2.0
"""The classes that own state: how they are constructed, copied and extended, and how their methods are offered to callers."""
from collections.abc import Callable
from dataclasses import replace

from routes import Scope, Value, signature
from source import Builder, Lines, block, simple

# Statements about an object's state; the string is an expression for the object.
Action = Callable[[Scope, str], Lines]


class Owner:
    def __init__(self, b: Builder, is_app: bool) -> None:
        self.b = b
        self.is_enum = not is_app and b.chance(0.15)
        self.cls = b.app if is_app else b.declare("Unit", "enum" if self.is_enum else "class")
        self.this = f"{self.cls.name}.this"
        self.parameters: list[Value] = []  # of the main constructor
        self.arguments: list[str] = []  # that it accepts
        self.assignments: Lines = []  # its statements
        self.final_assignments: Lines = []  # those that no constructor can leave out
        self.copied: Lines = []  # the statements of a constructor that copies `other`
        self.observers: list[Action] = []  # of instance state
        self.writers: list[Action] = []
        self._object_methods = ["String toString()", "int hashCode()"]

    def scope(self, has_parameters: bool = True) -> Scope:
        return Scope(self.b, self.cls, [] if has_parameters else None, self.b.pick([0.0, 0.0, 0.2, 0.45]))

    def method(self, scope: Scope, result: str, stem: str, body: Lines, is_static: bool) -> None:
        b = self.b
        modifiers = b.pick(["", "", "public ", "protected ", "synchronized "]) + ("static " if is_static else "")
        self.cls.add(*block(f"{modifiers}{result} {b.fresh(stem)}({signature(scope.parameters or [])})", scope.locals + body))

    def offer(self, stem: str, action: Action, is_static: bool, indirect: float) -> None:
        """Lets callers run the action: by a method, or with probability `indirect` by an object that a method returns."""
        b, scope = self.b, self.scope()
        if not is_static and b.chance(0.1):
            other = scope.ask(self.cls.name) or ""
            self.method(scope, "void", stem, block(f"if ({other} != null)", action(scope, other)), b.chance(0.5))
            return
        lines = action(scope, self.this)
        kind = b.pick(["lambda", "anonymous", "iterator", "inner", "object"]) if b.chance(indirect) else "plain"
        is_closed = not is_static and not scope.parameters and not scope.locals
        if kind == "lambda":
            self.method(scope, "Runnable", stem, block("return () ->", lines, "};"), is_static)
        elif kind == "anonymous":
            members = block("public void run()", lines)
            self.method(scope, "Runnable", stem, block("return new Runnable()", members, "};"), is_static)
        elif kind == "iterator":
            members = ["public boolean hasNext() { return true; }", "public Object next() { return null; }",
                       *block("public void remove()", lines)]
            self.method(scope, "Iterator<Object>", stem, block("return new Iterator<Object>()", members, "};"), is_static)
        elif kind == "inner" and is_closed:
            name, access = b.fresh("Part"), b.pick(["", "private "])
            self.cls.add(*block(f"{access}class {name} implements Runnable", block("public void run()", lines)))
            self.method(scope, "Runnable" if access else name, stem, [f"return new {name}();"], False)
        elif kind == "object" and is_closed and self._object_methods and not self.is_enum:
            head = self._object_methods.pop()
            self.cls.add(*block(f"public {head}", [*lines, "return 0;" if head.startswith("int") else 'return "";']))
        else:
            self.method(scope, "void", stem, lines, is_static)

    def _act(self, actions: list[Action], receiver: str) -> Lines:
        scope = self.scope(has_parameters=False)
        lines = self.b.pick(actions)(scope, receiver)
        return scope.locals + lines

    def _superclass(self) -> None:
        """Adds a superclass, perhaps of another package, whose constructor may call an overridden method."""
        b = self.b
        base = b.declare_elsewhere("q", "Base") if b.chance(0.4) else b.declare_top_level("Base")
        hook, access = b.fresh("hook"), b.pick(["protected ", "protected ", ""])
        calls = [f"{hook}();"] if b.chance(0.6) else []
        base.add(*block(f"public {simple(base.name)}()", calls))
        base.add(*block(f"public {simple(base.name)}(Object next)", calls))
        base.add(f"{access}void {hook}() {{ }}")
        base.add(*block(f"public void {b.fresh('fire')}()", [f"{hook}();"]))
        self.cls.add(*block(f"{access}void {hook}()", self._act(self.observers + self.writers, self.this)))
        self.cls.head += f" extends {base.name}"

    def _early_exposure(self) -> Lines:
        """Returns statements of a constructor that let `this` be seen."""
        b = self.b
        if self.is_enum or b.chance(0.4):
            name = b.fresh("setUp")
            self.cls.add(*block(f"{b.pick(['private ', ''])}void {name}()", self._act(self.observers + self.writers, self.this)))
            return [f"{name}();"]
        last = b.fresh("last")
        self.cls.add(f"private static {self.cls.name} {last};")
        self.cls.add(*block(f"static {self.cls.name} {b.fresh('latest')}()", [f"return {last};"]))
        self.parameters.append(Value("int", b.fresh("a")))
        self.arguments.append("1")
        return [f"{last} = this;", f"if ({self.parameters[-1].expression} == 0) throw new IllegalArgumentException();"]

    def _other_constructor(self, has_superclass: bool) -> None:
        b, name, arguments = self.b, simple(self.cls.name), ", ".join(self.arguments)
        kind = b.pick(["delegating", "partial", "copying"] + ["chained", "chained"] * has_superclass)
        formal = signature([*self.parameters, Value("long", "extra"), Value("long", "more")])
        if kind == "delegating":
            after = self._act(self.writers or self.observers, self.this)
            self.cls.add(*block(f"{name}({formal})", [f"this({arguments});", *after]))
        elif kind == "copying":
            self.cls.add(*block(f"{name}({name} other)", self.copied))
        else:
            first = [f"super(new {name}({arguments}));"] if kind == "chained" else []
            self.cls.add(*block(f"{name}({formal})", first + self.final_assignments))

    def _singleton(self) -> None:
        b, one = self.b, self.b.fresh("ONE")
        made = f"new {self.cls.name}({', '.join(self.arguments)})"
        self.cls.add(f"private static {b.pick(['final ', ''])}{self.cls.name} {one} = {made};")
        if self.writers and b.chance(0.6):
            self.cls.add(*block("static", self._act(self.writers, f"{self.cls.name}.{one}")))
        if b.chance(0.8):
            self.cls.add(*block(f"static {self.cls.name} {b.fresh('instance')}()", [f"return {one};"]))
        scope = replace(self.scope(), detours=0.0)
        self.method(scope, "void", "use", b.pick(self.observers)(scope, one), True)

    def finish(self) -> None:
        """Adds the constructors, and some ways for objects to come about without them."""
        b, name = self.b, simple(self.cls.name)
        has_state = bool(self.observers)
        is_open = has_state and not self.is_enum
        has_superclass = is_open and b.chance(0.25)
        if has_superclass:
            self._superclass()
        body = self.assignments
        if has_state and b.chance(0.2):
            body = self._early_exposure() + body if b.chance(0.7) else body + self._early_exposure()
        if body or self.parameters:
            self.cls.add(*block(f"{name}({signature(self.parameters)})", body))
        arguments = ", ".join(self.arguments)
        if self.is_enum:
            self.cls.members.insert(0, [f"FIRST({arguments}){b.pick(['', ' { }'])}{b.pick(['', f', SECOND({arguments})'])};"])
        if not is_open:
            return
        if body and b.chance(0.6 if has_superclass else 0.2):
            self._other_constructor(has_superclass)
        if b.chance(0.3):
            self.cls.head += " implements Cloneable"
            after = self._act(self.writers, "twin") if self.writers and b.chance(0.3) else []
            self.cls.add(*block(f"{name} {b.fresh('copy')}() throws CloneNotSupportedException",
                                [f"{name} twin = ({name}) super.clone();", *after, "return twin;"]))
        if b.chance(0.3):
            self._singleton()
        if self.writers and b.chance(0.1):
            child = b.declare("Special", "class", f" extends {name}", self.cls)
            body = [f"super({arguments});", f"{name} self = this;", *self._act(self.writers, "self")]
            child.add(*block(f"{simple(child.name)}()", body))
