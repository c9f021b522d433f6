#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures six methods of the JDK from any receiver, by each policy at k 1 to 3, and writes the table into docs/benchmarks.md.

jdk_table.py ROOT [--binary FILE] [--jobs N]
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess

OBJECT = "Ljava/lang/Object;"
METHODS = [("LinkedList", f"add({OBJECT})Z"), ("LinkedList", f"remove({OBJECT})Z"), ("TreeMap", "get"),
           ("TreeMap", f"put({OBJECT * 2}){OBJECT}"), ("HashMap", "get"), ("HashMap", f"put({OBJECT * 2}){OBJECT}")]
MODES = ["summary", "lazier#", "lazier", "lazy"]

parser = argparse.ArgumentParser()
parser.add_argument("root", type=pathlib.Path)
parser.add_argument("--binary")
parser.add_argument("--jobs", type=int, default=1)
options = parser.parse_args()


def cell(of, entry, k, mode):
    """Complete and cut paths, and the processor time of the whole process."""
    run = subprocess.Popen([options.binary or options.root / "build/release/heapsum", "run", f"java.util.{of}", "--entry", entry, "--k", str(k),
                            "--mode", mode, "--timeout", "30", "--format", "json", "-q"], stdout=subprocess.PIPE)
    found = json.load(run.stdout)
    used = os.wait4(run.pid, 0)[2]
    paths = found["stats"]["paths"]
    return f"{paths['complete']} + {paths['cut']}, " + (f"{used.ru_utime + used.ru_stime:.1f} s" if found["complete"] else "stopped")


def row(of, entry, k):
    line = f"| `{of}.{entry.split('(')[0]}` | {k} | " + " | ".join(cell(of, entry, k, mode) for mode in MODES) + " |\n"
    print(line, end="", flush=True)
    return line


with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
    rows = [pool.submit(row, of, entry, k) for of, entry in METHODS for k in (1, 2, 3)]
table = f"| method | k | {' | '.join(MODES)} |\n" + "|---" * (len(MODES) + 2) + "|\n" + "".join(r.result() for r in rows)
page = options.root / "docs/benchmarks.md"
page.write_text(re.sub(r"(?s)(?<=<!-- jdk_table.py begin -->\n).*(?=<!-- jdk_table.py end -->)", table, page.read_text()))
