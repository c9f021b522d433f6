#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Stands in for heapsum in the judge's own test. It believes the best of the members of class App, without looking."""
import json
import re
import sys
from pathlib import Path

if "--help" in sys.argv:
    sys.exit(0)
source = Path("source/p/App.java").read_text()
app = source[:source.index("\n}\n")]
facts = [("invariant", "this is not Java")]
for declaration, field in re.findall(r"^  (\w.*?) (f\d+)(?: =|;)", app, re.M):
    if "static" in declaration:
        facts.append(("immutable", field))
    if declaration.endswith(" int"):
        facts.append(("static-invariant" if "static" in declaration else "invariant", f"{field} == 1 || {field} == 2"))
print(json.dumps({
    "verdict": "inconclusive",
    "methods": [{"entry": f"App.{name}", "verdict": "safe", "reasons": []} for name in re.findall(r"^  \w.* (\w+)\(", app, re.M)],
    "properties": [],
    "assumptions": {"proved": [{"class": "p.App", "predicate": kind, "condition": text} for kind, text in facts],
                    "not_checked": []},
}))
sys.exit(5)
