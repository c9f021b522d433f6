# SPDX-License-Identifier: Apache-2.0
"""The Java class that samples calls and records the values of lemmas, and the reader of what it has recorded.

A false lemma does not stop the run, so it hides neither another one nor a false proof.

Evaluating a lemma walks the tree, so a deep descent would cost the square of its size. A call or iteration is evaluated
always if its arguments have at most 32 nodes, and else if it is among the first 16 such calls of the run.
Each later one is evaluated with a probability of 4 in the nodes of the input.
"""
import json
from array import array
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from any_size_lemmas import Lemma
from any_size_witness import COLUMNS, Witness

COUNTS, FALSE_LEMMAS = "counts.bin", "false-lemmas.jsonl"
# The judge does not tell a subject which run is the last, so the counts lie in a mapped file.
PROBES = """
final class Probes {{
  static final int SMALL = 32;
  private static final int FIRST_LARGE_CALLS = 16, LEMMAS = {lemmas}, EVALUATED = LEMMAS, LEFT_OUT = LEMMAS + 1;
  private static final long[] counts = new long[LEMMAS + 2];
  private static final boolean[] isFalse = new boolean[LEMMAS];
  private static final java.nio.LongBuffer shared = mapped();
  private static final java.util.Random random = new java.util.Random(1);
  static Input input;
  private static int key, largeCalls;
  private static boolean isRunning;  // the checker's calls have no summaries

  private static java.nio.LongBuffer mapped() {{
    try (var file = new java.io.RandomAccessFile({counts}, "rw")) {{
      return file.getChannel().map(java.nio.channels.FileChannel.MapMode.READ_WRITE, 0, 8L * counts.length)
          .order(java.nio.ByteOrder.nativeOrder()).asLongBuffer();
    }} catch (java.io.IOException failure) {{ throw new java.io.IOError(failure); }}
  }}
  static void start(int argument) {{ key = argument; largeCalls = 0; isRunning = true; }}
  static void stop() {{ isRunning = false; shared.put(0, counts); }}
  static boolean isLarge() {{ return input.nodes > SMALL; }}
  static boolean admits(int nodes) {{
    if (!isRunning) return false;
    boolean isAdmitted = nodes <= SMALL || largeCalls++ < FIRST_LARGE_CALLS || random.nextInt(input.nodes) < 4;
    counts[isAdmitted ? EVALUATED : LEFT_OUT]++;
    return isAdmitted;
  }}
  static long wide(long value) {{ return value; }}
  static boolean wide(boolean value) {{ return value; }}
  static Object wide(Object value) {{ return value; }}
  static void test(int lemma, boolean holds) {{
    counts[lemma]++;
    if (!holds && !isFalse[lemma]) record(lemma);
  }}
  private static void record(int lemma) {{
    isFalse[lemma] = true;
    int[] cells = new int[{width} * input.nodes];
    for (int i = 0; i < cells.length; i++) cells[i] = input.get(i / {width}, i % {width});
    try (var file = new java.io.FileWriter({false_lemmas}, true)) {{
      file.write("[" + lemma + ", " + java.util.Arrays.toString(cells) + ", " + input.count + ", " + key + "]\\n");
    }} catch (java.io.IOException failure) {{ throw new java.io.IOError(failure); }}
  }}
}}
"""


@dataclass(frozen=True)
class Tally:
    evaluated: int = 0  # lemmas, with the false ones
    not_evaluated: Sequence[tuple[Lemma, str]] = ()  # each with the reason
    false: Sequence[tuple[Lemma, Witness]] = ()  # each with the first input
    calls: int = 0  # and iterations, at which lemmas were evaluated
    calls_left_out: int = 0

    def summary(self) -> str:
        return f"{self.evaluated} lemmas evaluated at {self.calls} of {self.calls + self.calls_left_out} summarized calls"


def prepared_probes(folder: Path, lemmas: int) -> str:
    """Empties the records in the folder, and returns the class that writes them."""
    (folder / COUNTS).write_bytes(array("q", [0] * (lemmas + 2)).tobytes())
    (folder / FALSE_LEMMAS).write_text("")
    return PROBES.format(lemmas=lemmas, width=len(COLUMNS), counts=json.dumps(str(folder / COUNTS)),
                         false_lemmas=json.dumps(str(folder / FALSE_LEMMAS)))


def read_tally(folder: Path, lemmas: Sequence[Lemma], unreadable: Mapping[int, str]) -> Tally:
    *counts, calls, left_out = array("q", (folder / COUNTS).read_bytes())
    missed = [(lemma, unreadable.get(number, "no run reaches it")) for number, lemma in enumerate(lemmas) if not counts[number]]
    records = map(json.loads, (folder / FALSE_LEMMAS).read_text().splitlines())
    false = [(lemmas[number], Witness(cells, count, key)) for number, cells, count, key in records]
    return Tally(len(lemmas) - len(missed), missed, false, calls, left_out)
