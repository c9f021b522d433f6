#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the names of a lowered program that the outputs for Java examples have. usage: internal_names.py FILE.java..."""
import base64
import html
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import zlib

# Java has no name with a hyphen or with a final ! or ?. The others are how Javalite writes types, and how the JDK stores strings.
INTERNAL = re.compile(r"""(?<![-\w/])[A-Z]\w*-+[A-Za-z]|\w\.[A-Za-z_]\w*-+\w|[A-Za-z]\w*-\w+(?:-\w+)*: (?:\?|true|false|\d)
                          |[A-Za-z0-9]!(?!=)|[A-Za-z0-9]\?|\(array\s|\bbool\b
                          |\bcoder\b|\bp\d\.|\berror\.cause\b|\bInitialised\b|\bConstants\b""", re.X)
LIMITS = ["--max-work", "15000", "--k", "1"]


def heapsum(*words):
    run = subprocess.run(["heapsum", *map(str, words), *LIMITS], capture_output=True, text=True)
    assert run.returncode in (0, 5, 10), f"{words}: {run.stderr}"
    return run.stdout


def strings_in(value):
    """The strings of a JSON value, without the heap literals, which only --heap reads."""
    if isinstance(value, dict):
        return [text for key, part in value.items() if key not in ("witness", "input") for text in strings_in(part)]
    if isinstance(value, list):
        return [text for part in value for text in strings_in(part)]
    return [value] if isinstance(value, str) else []


def parts_of(page):
    for kind, name, data in re.findall(r'<script type="([^"]+)" data-part="([^"]+)"[^>]*>(.*?)</script>', page, re.S):
        if name in ("run", "places", "behind"):
            yield json.loads(data if kind == "application/json" else zlib.decompress(base64.b64decode(data)))


def labels_of(dot):
    return "\n".join(re.findall(r'label="((?:[^"\\]|\\.)*)"', dot))


def outputs(source, folder):
    """The text, pictures and XML of check, and the text, page and effects of the method with the most paths."""
    yield "check", heapsum("check", source, "-v", "--trace", "--replay", "off", "--induction", "off", "--dot", folder,
                           "--report", f"junit-xml={folder}/check.xml", "--report", f"json={folder}/check.json")
    report = json.loads((folder / "check.json").read_text())
    yield "the page's verdicts", "\n".join(strings_in(report))
    yield "junit-xml", html.unescape((folder / "check.xml").read_text())
    for file in folder.glob("*.dot"):
        yield file.name, labels_of(file.read_text())
    entries = [method["entry"] for method in report["methods"]]
    own = [method for method in report["methods"]
           if entries.count(method["entry"]) == 1 and method["entry"].startswith(source.stem + ".")]
    entry = max(own, key=lambda method: method["paths"]["complete"])["entry"].split(".")[-1]
    yield "run", heapsum("run", source, "--entry", entry, "-v", "--report", f"html={folder}/page.html")
    yield "the page's paths", "\n".join(strings_in(list(parts_of((folder / "page.html").read_text()))))
    yield "effects", labels_of(heapsum("effects", source, "--entry", entry, "--format", "dot"))


for argument in sys.argv[1:]:
    with tempfile.TemporaryDirectory() as scratch:
        for output, text in outputs(pathlib.Path(argument), pathlib.Path(scratch)):
            assert text, f"{argument}: {output} is empty"
            for line in sorted({line.strip() for line in text.splitlines() if INTERNAL.search(line)})[:3]:
                print(f"{argument}: {output}: {line[:200]}")
