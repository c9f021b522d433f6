# SPDX-License-Identifier: Apache-2.0
"""Generates a program from a seed."""
from dataclasses import replace

from cells import Cell, add_transient_cell
from owners import Owner
from relations import add_relation
from source import Builder, Program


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
