# SPDX-License-Identifier: Apache-2.0
"""Translates the core of Javalite into Java, so that a JVM can run a tree on millions of inputs.

It covers plain classes, fields, calls, variables, branches and integer arithmetic, and raises an error at any other form.
Every method begins with `Fuel.burn()`. A switch expression stands for a block that has a value.
"""
from javalite_forms import Form, classes

OPERATORS = {"=": "==", "and": "&&", "or": "||", **{same: same for same in "!= < <= > >= + - *".split()}}


def name(form: Form) -> str:
    return "boolean" if form.word == "bool" else form.word if form.word[1:2].isdigit() else form.word.replace("-", "_")


def declaration(form: Form) -> str:
    return " ".join(map(name, form.items))


def assigns(form: Form, variable: str) -> bool:
    return form.words[:2] == [variable, ":="] or any(assigns(item, variable) for item in form.items)


def value(form: Form) -> str:
    items = form.items
    match form.words:
        case []:
            return name(form)
        case ["new", _]:
            return f"new {name(items[1])}()"
        case ["not", _]:
            return f"(!{value(items[1])})"
        case ["and" | "or" as operator, *_]:
            return "(" + f" {OPERATORS[operator]} ".join(map(value, items[1:])) + ")"
        case ["if", _, _, "else", _]:
            return f"({value(items[1])} ? {value(items[2])} : {value(items[4])})"
        case ["begin", *_] | ["var", _, _, ":=", _, "in", _]:
            return f"(switch (0) {{ default -> {{ {prelude(form)} yield {value(items[-1])}; }} }})"
        case [_, "$", _]:
            return f"{value(items[0])}.{name(items[2])}"
        # Javalite finds the target of a write after the right side, and Java before it.
        case [target, "$", _, ":=", _] if not assigns(items[4], target):
            return f"({name(items[0])}.{name(items[2])} = {value(items[4])})"
        case [_, ":=", _]:
            return f"({name(items[0])} = {value(items[2])})"
        case [_, "@", _, *_]:
            return f"{value(items[0])}.{name(items[2])}({', '.join(map(value, items[3:]))})"
        case [_, operator, _] if operator in OPERATORS:
            return f"({value(items[0])} {OPERATORS[operator]} {value(items[2])})"
    raise ValueError(f"the form at offset {form.start} has no translation into Java")


def prelude(form: Form) -> str:
    """Returns the statements of a `begin` or `var` that precede its last expression."""
    if form.words[0] == "begin":
        return " ".join(map(statement, form.items[1:-1]))
    return f"{name(form.items[1])} {name(form.items[2])} = {value(form.items[4])};"


def statement(form: Form) -> str:
    """Translates a form whose value is dropped, so the branches of an `if` need no common type."""
    match form.words:
        case []:
            return "{ }"
        case ["if", _, _, "else", _]:
            return f"if ({value(form.items[1])}) {statement(form.items[2])} else {statement(form.items[4])}"
        case ["begin" | "var", *_]:
            return f"{{ {prelude(form)} {statement(form.items[-1])} }}"
    return f"{{ var $dropped{form.start} = {value(form)}; }}"


def method(form: Form) -> str:
    result, called, *parameters, body = form.items
    return f"{name(result)} {name(called)}({', '.join(map(declaration, parameters))}) {{ Fuel.burn(); return {value(body)}; }}"


def as_java(text: str) -> str:
    lines = []
    for form in classes(text):
        _, called, fields, methods = form.items
        lines += [f"class {name(called)} {{", *(f"  {declaration(field)};" for field in fields.items),
                  *(f"  {method(each)}" for each in methods.items), "}"]
    return "\n".join(lines) + "\n"
