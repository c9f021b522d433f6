# SPDX-License-Identifier: Apache-2.0
"""Generates a program from a seed."""
import random
from dataclasses import replace

from cells import Cell, add_transient_cell
from families import family_program
from owners import Owner
from relations import add_relation
from source import APP, Builder, Program


def plain_program(seed: int) -> Program:
    """Returns a few classes with one or two pieces of state each. Small owners keep one fault from hiding another."""
    b = Builder(seed)
    for number in range(b.pick([2, 3, 3, 4])):
        owner = Owner(b, is_app=number == 0)
        for _ in range(b.pick([1, 1, 1, 2])):
            kind = b.pick(["field"] * 6 + ["transient"] * 2 + ["relation"])
            if kind == "field":
                Cell(owner).add_methods()
            elif kind == "transient":
                add_transient_cell(owner)
            else:
                add_relation(owner)
        owner.finish()
    return replace(b.program(), options=() if b.chance(0.1) else ("--bounds", "fixed"))


def with_idle_clause(program: Program) -> Program:
    """Adds JML that says nothing, and so must not hide a failure."""
    lines = program.files[APP]
    end = lines.index("}")
    files = {**program.files, APP: [*lines[:end], "  //@ ensures true;", "  static void idle() { }", *lines[end:]]}
    return replace(program, files=files, options=(*program.options, "--nullable-by-default"))


def program_to_check(seed: int) -> Program:
    choices = random.Random(f"generator {seed}")
    program = plain_program(seed) if choices.random() < 0.5 else family_program(seed, methods=8, risk=0.6)
    return with_idle_clause(program) if choices.random() < 0.1 else program


def program_to_change(seed: int) -> Program:
    choices = random.Random(f"generator {seed}")
    return plain_program(seed) if choices.random() < 0.15 else family_program(seed, methods=choices.choice([2, 3]), risk=0)
