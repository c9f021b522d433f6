#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Pages in a real browser: they open, filter, lead from one thing to another, by mouse and by keys alone, and the console
stays empty. page_test.py HEAPSUM [--pictures DIR]"""
import argparse
import json
import pathlib
import subprocess
import re
import shlex
import sys
import tempfile
import unittest

import driver
from driver import Browser

root = pathlib.Path(__file__).resolve().parents[2]
options = argparse.ArgumentParser()
options.add_argument("heapsum", type=pathlib.Path)
options.add_argument("--pictures", type=pathlib.Path, help="where pictures of what was seen are kept")
given, rest = options.parse_known_args()
scratch = tempfile.TemporaryDirectory()
QUESTIONS = "proofs-tests/cli/questions"
PAGES = {
    "contains": "view examples/lists/contains.javalite",
    "reverse": "run examples/lists/reverse.javalite --format html",
    "java": "view examples/java/LinkedStack.java --k 1",
    "class": "view examples/java/Pitfalls.java --k 1 --replay off",
    "bug": "check examples/java/Waiting.java --assume-method repOK --entry leaveThenJoin --max-work 9000000 "
           "--format html",
    "comparison": "compare examples/lists/contains.javalite --k 1..3 --format html",
    "probability": "prob examples/probability/triangle.javalite --range *=0..5 --places branches --format html",
    "many": "run examples/lists/contains.javalite --mode lazy --k 5 --format html",
    "swap": "run examples/aliasing/swap.javalite --format html",
    "listed swap": "run examples/aliasing/swap.javalite --sets listed --format html",
    "listed reverse": "run examples/lists/reverse.javalite --sets listed --format html",
    "merged": "run examples/lists/reverse.javalite --merge all --format html",
    "cache": "run proofs-tests/browser/lru-put.javalite --format html",
    "assumed": f"check {QUESTIONS}/box.javalite --assume-method ok --format html",
    "proved": f"check {QUESTIONS}/walk.javalite --entry walk --format html",
    "trusted": f"check {QUESTIONS}/Till.java --entry larger --format html",
    "asked": f"run {QUESTIONS}/walk.javalite --k 1 --where result --format html",
    "kept": "view proofs-tests/browser/counter.javalite --assume-method ok --keeps",
    "fewer flows": "compare examples/lists/contains.javalite --k 1..2 --modes lazier#,summary --format html",
    "long": "run examples/lists/reverse.javalite --k 9 --path 9 --format html",
    **{name: f"run proofs-tests/browser/aliases.javalite --entry Main.{name} --format html"
       for name in ("overwritten", "ordered", "classified", "squared")},
}
OVERLAPPING_LABELS = """[...document.querySelectorAll('#path .heap svg')].flatMap((svg) => {
  const labels = [...svg.querySelectorAll('text')].filter((one) => one.textContent).map((one) => [one.textContent, one.getBoundingClientRect()]);
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  return labels.flatMap(([text, a], at) => labels.slice(0, at).filter(([, b]) => meet(a, b)).map(([other]) => [text, other]));
})"""


def page(name):
    file = pathlib.Path(scratch.name) / f"{name}.html"
    if not file.exists():
        words = PAGES[name].split()
        done = subprocess.run([given.heapsum, *words, "-o", file], cwd=root)
        assert done.returncode == (10 if name == "bug" else 0), done
    return file


def findings(name):
    """What --format json says of the same run."""
    words = [word for word in PAGES[name].split() if word not in ("--format", "html")]
    words[0] = "run"
    done = subprocess.run([given.heapsum, *words, "--format", "json"], cwd=root, check=True, capture_output=True)
    return json.loads(done.stdout)


def terminal(name: str) -> str:
    """What the same command prints as text, with single blanks."""
    words = [word for word in PAGES[name].split() if word not in ("--format", "html")]
    return " ".join(subprocess.run([given.heapsum, *words], cwd=root, capture_output=True, text=True).stdout.split())


def steps_of(path):
    """The decisions, without a comparison that the next one branches on."""
    def is_repeated(one, after):
        same = (one["subject"], one["subject"].replace(" = ", " != "))
        return (one["kind"], after.get("kind")) == ("equality", "branch") and after["subject"] in same
    return [one for one, after in zip(path["decisions"], [*path["decisions"][1:], {}]) if not is_repeated(one, after)]


def concrete_run(program: str, start: dict) -> dict:
    """The path of the concrete machine on a single heap that has only references. Unread fields are null."""
    def values(fields: list[dict]) -> dict:
        return {name: None if to is None else f"o{to}" for name, to in targets(fields).items()}
    roots = values(start["roots"])
    objects = {f"o{at}": {"class": one["class"], "fields": values(one["fields"])} for at, one in enumerate(start["objects"])}
    file = pathlib.Path(scratch.name) / "input.json"
    file.write_text(json.dumps({"this": roots.pop("this"), "arguments": roots, "objects": objects}))
    words = ["run", program, "--mode", "concrete", "--heap", file, "--format", "json"]
    return json.loads(subprocess.run([given.heapsum, *words], cwd=root, check=True, capture_output=True).stdout)["paths"][0]


def targets(fields: list[dict]) -> dict:
    return {field["name"]: field["cases"][0].get("object") for field in fields}


def shape(heap: dict) -> list[dict]:
    """Objects are numbered breadth first, so isomorphic heaps have equal shapes."""
    return [targets(heap["roots"]), *(targets(one["fields"]) for one in heap["objects"])]


class PageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.browser = Browser()

    @classmethod
    def tearDownClass(cls):
        cls.browser.__exit__()

    def setUp(self):
        self.browser.size(1500, 950)

    def tearDown(self):
        """After each test: nothing was complained of."""
        if given.pictures:
            given.pictures.mkdir(parents=True, exist_ok=True)
            self.browser.picture(given.pictures / f"{self.id().split('.')[-1]}.png")
        self.assertEqual(self.browser.complaints(), [])

    def open(self, name):
        return self.browser.open(page(name))

    def open_path(self, path: dict) -> None:
        self.browser.run(f"openPath({path['number'] - 1})")

    def show_guards(self) -> None:
        if self.browser.count("#all-heaps"):
            self.browser.click("#all-heaps")

    def single_heaps(self, path: dict) -> list[dict]:
        self.open_path(path)
        return self.browser.run("pathView.heaps.cases.all")

    def texts(self, selector: str) -> list[str]:
        return self.browser.run(f"[...document.querySelectorAll({json.dumps(selector)})].map((one) => one.textContent)")

    def shown_rows(self):
        return self.browser.count("#rows .row")

    def count_text(self):
        return self.browser.text(".chips span")

    def test_lists_every_path(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        self.assertEqual(b.count("#rows .row"), min(len(found["paths"]), self.shown_rows()))
        self.assertIn(f"{len(found['paths'])} paths", self.count_text())
        self.assertEqual(b.text("#title"), "List.both")
        for path in found["paths"][:5]:
            row = b.text(f"#row-{path['number'] - 1}")
            self.assertIn(path["outcome"], row)
            self.assertIn(path["condition"][0], row)

    def test_filters_by_outcome_and_text(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        cut = [path for path in found["paths"] if path["outcome"] == "cut"]
        b.run("(list.outcome.value = 'cut', list.outcome.dispatchEvent(new Event('change')))")
        self.assertIn(f"{len(cut)} of {len(found['paths'])} paths", self.count_text())
        self.assertEqual(b.count("#rows .row"), len(cut))
        b.run("(list.outcome.value = '', list.outcome.dispatchEvent(new Event('change')))")
        b.click("#filter")
        b.keys(*"this.other and elem")
        b.wait("shown.length < view.run.size")
        fitting = {path["number"] for path in found["paths"]
                   if all(word in " and ".join(path["condition"]) for word in ("this.other", "elem"))}
        self.assertEqual(set(b.run("shown.map((path) => view.run.number[path])")), fitting)
        b.keys(*"zzz")
        b.wait("shown.length === 0")
        self.assertIn("No path matches the filter", b.text("#rows"))

    def test_sorts(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        b.run("(document.querySelector('#sort').value = 'length', document.querySelector('#sort').dispatchEvent(new Event('change')))")
        b.click("#turn")
        longest = max(found["paths"], key=lambda path: (len(steps_of(path)), -path["number"]))
        self.assertIn(f"#{longest['number']}\n", b.text("#row-0") + "\n")

    def test_a_line_shows_its_paths(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        decided = {path["number"] for path in found["paths"] if any(d["where"]["line"] == 7 for d in path["decisions"])}
        count = int(b.text("#line-7 button.reach"))
        b.click("#line-7 button.reach")
        shown = set(b.run("shown.map((path) => view.run.number[path])"))
        self.assertTrue(decided <= shown)
        self.assertEqual(len(shown), count)
        self.assertLess(count, len(found["paths"]))
        self.assertIn("comes to line 7", b.text(".chips"))
        b.click(".chip")
        self.assertEqual(b.run("shown.length"), len(found["paths"]))

    def test_a_side_of_a_branch_shows_its_paths(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        b.click("#line-5 .mark.side button")
        step = b.run("view.run.places[filter.step >> 1].where")
        result = bool(b.run("filter.step & 1"))
        kind = b.run("view.run.places[filter.step >> 1].kind")
        taken = {path["number"] for path in found["paths"]
                 if any(d["where"] == step and d["result"] == result and d["kind"] == kind for d in path["decisions"])}
        self.assertEqual(set(b.run("shown.map((path) => view.run.number[path])")), taken)

    def test_a_path_has_condition_steps_and_heaps(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        b.click("#row-3")
        b.wait("!document.querySelector('#path').hidden")
        path = found["paths"][3]
        shown = b.text(".conjuncts").split("\n")
        self.assertEqual([text.strip() for text in shown], path["condition"])
        self.assertEqual(b.count(".steps li"), len(steps_of(path)) + ("where" in path))
        self.assertEqual(b.count("#path .heap"), 1)
        self.show_guards()
        boxes = list(zip(self.texts("#path .heap:last-child .head")[1:], self.texts("#path .heap:last-child .of")))
        for thing in path["heap"]["objects"]:
            self.assertIn((thing["name"], thing["class"]), boxes)
        guards = [case["guard"] for fields in [path["heap"]["roots"], *(o["fields"] for o in path["heap"]["objects"])]
                  for field in fields if len(field["cases"]) > 1 for case in field["cases"]]
        for guard in guards:
            self.assertIn(guard, b.text("#path .heap:last-child .guards"))

    def test_steps_walk_through_the_source(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        b.click("#row-3")
        b.wait("!document.querySelector('#path').hidden")
        for decision in steps_of(found["paths"][3]):
            self.assertEqual(b.run("document.querySelector('.line.here').id"), f"line-{decision['where']['line']}")
            b.keys(".")

    def test_one_heap_at_a_time(self):
        """The heaps that one path stands for: each field has one value, and no two heaps are the same."""
        b = self.browser
        self.open("contains")
        b.click("#row-3")
        b.wait("!document.querySelector('#path').hidden")
        count = b.run("pathView.heaps.cases.all.length")
        self.assertGreater(count, 1)
        b.click("#one-heap")
        seen = set()
        for _ in range(count):
            self.assertEqual(b.count("#path .heap .guards"), 0)
            seen.add(b.run("[...document.querySelectorAll('#path .heap')].map((one) => one.innerHTML).join()"))
            b.keys("]")
        self.assertEqual(len(seen), count)

    def test_a_path_has_its_writes_result_and_short_names(self) -> None:
        self.open("reverse")
        path = next(one for one in findings("reverse")["paths"] if one.get("definitions") and "result" in one)
        self.open_path(path)
        self.assertEqual(self.texts("#writes dt"), [str(one["number"]) for one in path["writes"]])
        self.assertEqual(self.texts("#writes dd"), [f"{one['field']} := {one['value']}" for one in path["writes"]])
        self.assertEqual(self.texts(".path-title code"), [path["result"]])
        self.assertEqual(self.texts("#names > *"), [one[key] for one in path["definitions"] for key in ("name", "value")])

    def test_single_heaps_are_concrete_runs_and_the_same_for_both_kinds_of_sets(self) -> None:
        for program in ("swap", "reverse"):
            shapes = {program: [], f"listed {program}": []}
            for name, seen in shapes.items():
                self.open(name)
                for path in findings(name)["paths"]:
                    for one in self.single_heaps(path) if path["outcome"] != "cut" else []:
                        run = concrete_run(PAGES[name].split()[1], one["start"])
                        self.assertEqual((run["outcome"], shape(run["heap"])), (path["outcome"], shape(one["end"])))
                        seen.append(json.dumps([path["number"], shape(one["start"])]))
                self.assertGreater(len(seen), 3)
                self.assertEqual(len(seen), len(set(seen)))
            self.assertCountEqual(*shapes.values())

    def test_single_heaps_agree_with_tests_of_numbers(self) -> None:
        def arguments(name: str, result: str) -> list[str]:
            self.open(name)
            path = next(one for one in findings(name)["paths"] if one.get("result") == result)
            return ["".join(field["cases"][0]["value"] for field in one["start"]["roots"][1:]) for one in self.single_heaps(path)]

        self.assertCountEqual(arguments("overwritten", "1"), ["aac", "aba", "aaa"])
        self.assertEqual(arguments("overwritten", "0"), ["abc", "abb"])
        self.assertCountEqual(arguments("ordered", "0"), ["abc", "abb", "aba"])

    def test_single_heaps_agree_with_tests_of_classes(self) -> None:
        self.open("classified")
        path = next(one for one in findings("classified")["paths"] if one.get("result") == "1")
        heaps = [one["start"] for one in self.single_heaps(path)]
        self.assertGreater(len(heaps), 3)
        for heap in heaps:
            box = heap["objects"][targets(heap["roots"])["b"]]
            self.assertEqual(heap["objects"][targets(box["fields"])["item"]]["class"], "Cell")

    def test_a_heap_that_the_page_cannot_check_is_left_out_or_has_a_note(self) -> None:
        b = self.browser
        self.open("squared")
        self.open_path(next(one for one in findings("squared")["paths"] if one.get("result") == "1"))
        b.click("#one-heap")
        self.assertEqual(b.count("#unchecked"), 0)
        self.assertEqual(b.run("pathView.heaps.cases.all.map((one) => one.aliases)"), [0])
        self.assertIn("there may be more", b.text("#path"))
        self.open("merged")
        self.open_path(next(one for one in findings("merged")["paths"] if "merged" in " ".join(one["condition"])))
        self.assertGreater(b.count("#path .guards"), 0)
        b.click("#one-heap")
        self.assertEqual(b.count("#unchecked"), 1)

    def test_a_crowded_heap_opens_without_aliases(self) -> None:
        b = self.browser
        self.open("cache")
        for at in range(b.run("view.run.size")):
            b.run(f"openPath({at})")
            self.assertEqual(b.count("#path .guards"), 0, at)
            self.assertEqual(b.run(OVERLAPPING_LABELS), [])
            aliases = b.run("pathView.heaps.cases.all.map((one) => one.aliases)")
            self.assertEqual(aliases, sorted(aliases))
        b.run("openPath(5)")
        self.assertEqual(self.texts("#path figcaption"), ["At the start, without aliases", "At the end"])
        self.assertEqual(b.count("#path .heap:first-child .arrow"), b.count("#path .heap:first-child .box:not(.call)"))
        b.click("#all-heaps")
        self.assertEqual(b.count("#path .guards"), 2)
        self.assertEqual(b.run(OVERLAPPING_LABELS), [])
        used = set(re.findall(r"\b[rnc]\d+\b", " ".join(self.texts("#path .guards li, #path dd"))))
        self.assertLessEqual(used, set(self.texts("#path dt")))

    def test_no_labels_overlap_in_guarded_pictures(self) -> None:
        for name in ("swap", "listed swap", "reverse", "contains"):
            self.open(name)
            for path in findings(name)["paths"][:6]:
                self.open_path(path)
                self.show_guards()
                self.assertEqual(self.browser.run(OVERLAPPING_LABELS), [], name)

    def test_pictures_of_cycles(self):
        """Every object of every path has its box, and every arrow its places."""
        b, found = self.browser, findings("reverse")
        self.open("reverse")
        for at, path in enumerate(found["paths"][:12]):
            b.run(f"void openPath({at})")
            b.wait(f"document.querySelector('.path-title')?.innerText.includes('Path {path['number']}')")
            self.show_guards()
            self.assertNotIn("NaN", b.run("document.querySelector('#path').innerHTML"))
            self.assertEqual(b.count("#path .heap:last-child text.head"), 1 + len(path["heap"]["objects"]))
            arrows = sum("object" in case for fields in [path["heap"]["roots"], *(o["fields"] for o in path["heap"]["objects"])]
                         for field in fields for case in field["cases"])
            self.assertEqual(b.count("#path .heap:last-child .arrow"), arrows)

    def test_what_changed_is_marked(self):
        b = self.browser
        self.open("reverse")
        b.run("void openPath(view.run.size - 1)")
        b.wait("!document.querySelector('#path').hidden")
        self.assertGreater(b.count("#path .heap:last-child text.changed"), 0)
        self.assertEqual(b.count("#path .heap:nth-child(1) text.changed"), 0)

    def test_java(self):
        b = self.browser
        self.open("java")
        self.assertIn("LinkedStack.java", b.text("#source-name"))
        methods = b.count("#method option")
        self.assertGreater(methods, 1)
        self.assertGreater(b.count("#source-lines button.reach"), 0)
        b.run("(document.querySelector('#method').value = '1', document.querySelector('#method').dispatchEvent(new Event('change')))")
        b.wait("view.run.at === 1 && view.run.size === view.run.total")
        b.click("#tab-verdicts")
        self.assertEqual(b.count("[aria-label=Methods] tbody tr"), methods)

    def test_a_step_names_its_subject(self):
        b = self.browser
        self.open("contains")
        b.click("#row-3")
        b.wait("!document.querySelector('#path').hidden")
        steps = b.run("[...document.querySelectorAll('.steps .words')].map((one) => one.textContent)")
        self.assertEqual(steps[:2], ["this is not null", "(this $ head) is not null"])

    def test_a_negated_comparison_is_one_chip_and_one_step(self):
        b = self.browser
        self.open("reverse")
        chips = b.run("[...document.querySelectorAll('.mark.side .subject')].map((one) => one.title)")
        negated = next(chip for chip in chips if " != " in chip)
        self.assertNotIn(negated.replace(" != ", " = "), chips)
        b.click("#row-1")
        b.wait("!document.querySelector('#path').hidden")
        self.assertIn(negated, b.text(".steps"))
        self.assertNotIn(negated.replace(" != ", " = "), b.text(".steps"))

    def test_a_row_shows_where_its_condition_differs_from_the_one_above(self):
        b = self.browser
        self.open("many")
        b.run("void moveTo(view.run.condition.findIndex((text) => text.endsWith('…')) + 3)")
        b.wait("[...document.querySelectorAll('.when')].every((one) => !one.title.endsWith('…'))")
        rows = b.run("""[...document.querySelectorAll('.when')].map((one) => [one.title, one.querySelector('b').textContent,
          one.querySelector('b').getBoundingClientRect().top < one.getBoundingClientRect().bottom])""")
        for (above, _, _), (own, bold, is_in_sight) in zip(rows, rows[1:]):
            self.assertEqual(bold, next(x for x, y in zip(own.split(" and "), above.split(" and ")) if x != y))
            self.assertTrue(is_in_sight)
        b.run("void openPath(shown[chosen])")
        b.wait("!document.querySelector('#path').hidden")
        self.assertEqual(*b.run("[document.querySelector('.conjuncts')].flatMap((box) => [box.scrollHeight, box.clientHeight])"))

    def test_a_line_has_at_most_three_chips_each_with_a_subject(self):
        b = self.browser
        for name in ("contains", "class", "probability"):
            self.open(name)
            lines = b.run("""[...document.querySelectorAll('.marks')].map((line) =>
              [...line.querySelectorAll('.mark')].map((chip) => chip.querySelector('.subject').textContent))""")
            self.assertIn(max(map(len, lines)), (1, 2, 3), name)
            self.assertTrue(all(subject for line in lines for subject in line), name)

    def test_the_heap_is_on_the_first_screen_of_a_path(self):
        """Also of the one with the longest condition."""
        b = self.browser
        b.size(1280, 800)
        self.open("contains")
        b.run("void openPath(view.run.condition.reduce((best, text, at, all) => text.length > all[best].length ? at : best, 0))")
        b.wait("!document.querySelector('#path').hidden")
        self.assertLess(b.run("document.querySelector('#path .heap svg').getBoundingClientRect().top + 100"), b.run("innerHeight"))

    def test_a_class_opens_on_its_first_defect_and_a_title_has_its_own_verdict(self):
        b = self.browser
        self.open("class")
        first = b.run("found.check.defects[0]")
        self.assertFalse(b.run("document.querySelector('#panel-verdicts').hidden"))
        self.assertEqual(b.text("#title"), first["entry"])
        self.assertEqual(b.run("document.querySelector('.line.here').id"), f"line-{first['where']['line']}")
        self.assertIn("violation", b.text("#facts .badge"))
        safe = b.run("found.runs.findIndex((run) => run.entry === 'Pitfalls.safe')")
        b.run(f"(byId('method').value = '{safe}', byId('method').dispatchEvent(new Event('change')))")
        b.wait("byId('title').textContent === 'Pitfalls.safe'")
        self.assertIn("safe", b.text("#facts .badge"))

    def test_keys_alone(self):
        b = self.browser
        self.open("contains")
        for _ in range(40):
            if b.focused() == "rows":
                break
            b.keys("Tab")
        self.assertEqual(b.focused(), "rows")
        b.keys("ArrowDown", "ArrowDown", "Enter")
        b.wait("!document.querySelector('#path').hidden")
        self.assertIn("Path 3", b.text(".path-title"))
        b.keys("n")
        b.wait("document.querySelector('.path-title').innerText.includes('Path 4')")
        b.keys("p")
        b.wait("document.querySelector('.path-title').innerText.includes('Path 3')")
        b.keys("Escape")
        b.wait("document.querySelector('#path').hidden")
        self.assertEqual(b.focused(), "rows")
        b.keys("End")
        self.assertEqual(b.run("chosen"), b.run("shown.length - 1"))
        b.keys("/")
        self.assertEqual(b.focused(), "filter")
        b.keys("Escape", "?")
        self.assertTrue(b.run("document.querySelector('#keys').open"))
        b.keys("Escape")
        b.run("document.querySelector('#tab-paths').focus()")
        b.keys("ArrowRight")
        self.assertIn("Violation", b.text("#panel-verdicts"))

    def test_verdicts_draw_the_input(self):
        b = self.browser
        self.open("contains")
        b.click("#tab-verdicts")
        text = b.text("#panel-verdicts")
        for words in ("Violation", "null dereference", "List.both(val)", "Reproduced on the concrete machine"):
            self.assertIn(words, text)
        self.assertGreater(b.count("#panel-verdicts .heap text.head"), 0)
        self.assertGreater(b.count("#panel-verdicts .edge"), 0)
        self.assertTrue(b.run("""[...document.querySelectorAll('#panel-verdicts .edge')].every((edge) =>
          edge.closest('svg').querySelector(edge.getAttribute('marker-end').slice(4, -1)))"""))
        self.assertIn("class", b.text("#panel-verdicts .code-box:last-of-type pre") + text)

    def test_a_bug_has_its_label_and_calls_and_a_fold_hides_its_cards(self):
        b = self.browser
        self.open("bug")
        self.assertEqual(b.text("#panel-verdicts .label"), "bug: calls reach it")
        self.assertRegex(b.text("#panel-verdicts pre"), r"^Waiting waiting = new Waiting\(\);\nwaiting")
        b.run("found.folds.push({line: 'one line', defects: [0]})")
        b.run("byId('panel-verdicts').replaceChildren(...verdictPanel())")
        self.assertEqual(b.text("#panel-verdicts > details > summary"), "one line")
        self.assertEqual(b.count("#panel-verdicts > details:not([open]) > article"), 1)
        self.assertEqual(b.count("#panel-verdicts > article"), 0)

    def test_comparison(self):
        b = self.browser
        self.open("comparison")
        self.assertEqual(b.count("#panel-comparison tbody tr"), 12)
        self.assertEqual(b.count("#panel-comparison .curve"), 8)
        self.assertIn("summary", b.text("#panel-comparison"))
        b.size(1100, 800)
        self.assertEqual(*b.run("[document.querySelector('.comparison .wide')].flatMap((box) => [box.scrollWidth, box.clientWidth])"))

    def test_probability(self):
        b = self.browser
        self.open("probability")
        self.assertIn("216 inputs", b.text("#panel-probability").lower())
        self.assertGreater(b.count("#source-lines .mark.side"), 0)

    def test_the_saved_document_is_the_one_of_json(self):
        b, found = self.browser, findings("contains")
        self.open("contains")
        b.run("void view.run.saved().then((parts) => { window.saved = parts.join(''); })")
        b.wait("typeof window.saved === 'string'")
        saved = json.loads(b.run("window.saved"))
        for path in saved["paths"]:
            path.pop("witness")
        paths = json.dumps([{key: value for key, value in path.items() if key != "graph"} for path in found["paths"]])
        self.assertEqual(saved["paths"], json.loads(re.sub(r"#\d+( (and|or) #\d+)*", "...", paths)))
        self.assertEqual(saved["reasons"], found["reasons"])

    def test_on_a_phone(self):
        b = self.browser
        b.size(500, 850)
        self.open("contains")
        self.assertLessEqual(b.run("document.documentElement.scrollWidth"), b.run("innerWidth"))
        b.click("#tab-source")
        self.assertTrue(b.run("document.querySelector('#source').offsetHeight > 100"))
        b.click("#line-7 button.reach")
        self.assertFalse(b.run("document.body.classList.contains('showing-source')"))
        b.click("#row-0")
        b.wait("!document.querySelector('#path').hidden")
        self.assertLessEqual(b.run("document.documentElement.scrollWidth"), b.run("innerWidth"))

    def test_dark_and_light_have_contrast(self):
        """Text against what is behind it, at least 4.5 to 1, in both themes."""
        b = self.browser
        self.open("contains")
        for _ in range(2):
            least = b.run("""(() => {
              const css = getComputedStyle(document.documentElement);
              const channel = (v) => { v /= 255; return v <= 0.03928 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4; };
              const light = (name) => { const hex = css.getPropertyValue(name).trim().slice(1);
                const [r, g, b] = [0, 2, 4].map((i) => channel(parseInt(hex.slice(i, i + 2), 16))); return 0.2126 * r + 0.7152 * g + 0.0722 * b; };
              const contrast = (a, b) => { const [x, y] = [light(a), light(b)].sort((p, q) => q - p); return (x + 0.05) / (y + 0.05); };
              const pairs = [['--ink', '--panel'], ['--ink', '--paper'], ['--soft', '--panel'], ['--soft', '--raised'], ['--accent', '--panel'], ['--accent', '--accent-soft'],
                ['--good', '--good-soft'], ['--bad', '--bad-soft'], ['--warn', '--warn-soft'], ['--new', '--new-soft'], ['--ink', '--mark'], ['--soft', '--mark'], ['--soft', '--accent-soft']];
              return Math.min(...pairs.map(([a, b]) => contrast(a, b))); })()""")
            self.assertGreaterEqual(least, 4.5)
            b.click("#theme")

    def test_many_paths(self):
        """Thousands of rows: few are elements, and the last is reached at once. At this many bytes a path, 100 000 are
        less than 50 MB."""
        b = self.browser
        self.open("many")
        size = b.run("view.run.size")
        self.assertGreater(size, 5000)
        self.assertLess(page("many").stat().st_size / size, 500)
        self.assertLess(b.count("#rows .row"), 60)
        self.assertLess(b.count("*"), 1500)
        for at in (0.3, 0.9):
            b.run(f"void (list.rows.scrollTop = {at} * {size} * rowHeight)")
            b.wait(f"document.querySelector('#rows .row')?.id.slice(4) > {int(at * size) - 20}")
            self.assertLess(b.count("#rows .row"), 60)
        b.click("#rows")
        b.wait("!document.querySelector('#path').hidden")
        b.keys("Escape", "End", "Enter")
        b.wait(f"document.querySelector('.path-title')?.innerText.includes('Path {size}')")
        self.assertEqual(b.count("#path .heap"), 1)

    def test_words_are_found_at_the_end_of_long_conditions(self):
        """Rows have but their beginnings. What is behind rows stays packed."""
        b = self.browser
        self.open("many")
        path = b.run("view.run.condition.findIndex((text) => text.endsWith('…'))")
        self.assertGreaterEqual(path, 0)
        b.run(f"void view.run.behind({path}).then((all) => {{ window.whole = all.path.condition.join(' and '); }})")
        b.wait("typeof window.whole === 'string'")
        b.run("void view.run.packs.forEach((pack) => { pack.paths = null; })")
        last = b.run("window.whole").split(" and ")[-1]
        b.run(f"(list.search.value = {json.dumps(last)}, list.search.dispatchEvent(new Event('input')))")
        b.wait(f"shown.length < view.run.size && shown.includes({path})")
        self.assertEqual(b.run(f"view.run.condition[{path}]"), b.run("window.whole"))
        self.assertTrue(b.run("view.run.packs.every((pack) => pack.paths === null)"))

    def said(self, selector: str) -> str:
        return " ".join(" ".join(self.texts(f"{selector} p")).split())

    def numbers(self) -> list[int]:
        return self.browser.run("shown.map((path) => view.run.number[path])")

    def wait_for_path(self, number: int) -> None:
        self.browser.wait(f"!byId('path').hidden && document.querySelector('.path-title').firstChild.data === 'Path {number}'")

    def test_a_verdict_says_all_that_the_terminal_says(self) -> None:
        for name, words in (("assumed", "assuming ok"), ("proved", "proved for any number of iterations"),
                            ("trusted", "Termination is not proved")):
            self.open(name)
            self.assertEqual(self.said("#conclusion"), terminal(name))
            self.assertIn(words, self.browser.text("#panel-verdicts"))

    def test_totals_answers_and_notes_are_those_of_the_terminal(self) -> None:
        self.open("asked")
        self.assertRegex(self.said("#answer"), "^where result .* complete paths?$")
        self.assertTrue(terminal("asked").endswith(self.said("#answer")))
        self.assertIn("not every input is covered", self.said("#totals"))
        for statement in self.texts("#totals p"):
            self.assertIn(" ".join(statement.split()), terminal("asked"))
        paths = findings("asked")["paths"]
        self.assertEqual(self.numbers(), [path["number"] for path in paths])
        self.assertEqual(["may" in row for row in self.texts("#rows .end")], [path["answer"] == "may" for path in paths])
        self.open("fewer flows")
        self.assertTrue(terminal("fewer flows").endswith(self.said("#conclusion")))
        self.assertEqual(self.browser.text("#panel-comparison").count("may cover fewer flows"), 1)
        self.assertIn("Processor seconds", self.texts("figcaption"))

    def test_uncalled_code_is_not_reached(self) -> None:
        self.open("proved")
        rows = [row for row in self.texts("[aria-label=Properties] tbody tr") if "(assert false)" in row]
        self.assertEqual(["not reached" in row for row in rows], [True])

    def test_an_invariant_failure_has_its_overwritten_writes_and_replays(self) -> None:
        self.open("kept")
        self.browser.run("openPath(view.run.outcome.indexOf('invariant failure'))")
        self.assertEqual(self.texts("#writes dt"), ["-", "1"])
        self.assertIn("overwritten by write 1", self.texts("#writes dd")[0])
        heap, command = self.texts("#path pre")
        words = ["-" if word == "input.json" else word for word in shlex.split(command)[1:]]
        done = subprocess.run([given.heapsum, *words], cwd=root, input=heap, capture_output=True, text=True, check=True)
        self.assertIn("1 invariant failure", done.stdout)

    def test_a_click_on_the_text_or_number_of_a_line_filters(self) -> None:
        b = self.browser
        self.open("contains")
        for part, line in ((".code", 7), (".number", 5)):
            b.click(f"#line-{line} {part}")
            self.assertEqual(len(self.numbers()), int(b.text(f"#line-{line} button.reach")))
            self.assertIn(f"comes to line {line}", b.text(".chips"))

    def test_the_address_is_the_state(self) -> None:
        b = self.browser
        b.open(f"{page('contains')}#0.5")
        self.wait_for_path(5)
        b.run("location.hash = '#0.7'")
        self.wait_for_path(7)
        b.click("#line-7 .code")
        filtered = self.numbers()
        self.assertEqual(b.run("location.hash"), "#0?line=7")
        b.ask("POST", "/back")
        self.wait_for_path(7)
        self.assertEqual(len(self.numbers()), b.run("view.run.size"))
        b.ask("POST", "/forward")
        b.ask("POST", "/refresh")
        b.wait("document.body.dataset.ready === 'true'")
        self.assertEqual(self.numbers(), filtered)
        b.run("location.hash = '#9.999?line=x&step=99999&sort=constructor&tab=none'")
        b.wait("location.hash === '#0'")

    def test_back_returns_to_the_list_and_to_the_method(self) -> None:
        b = self.browser
        self.open("java")
        first = b.text("#title")
        b.run("(byId('method').value = 1 - Math.min(view.run.at, 1), byId('method').dispatchEvent(new Event('change')))")
        b.wait("view.run.size === view.run.total")
        other = b.run("view.run.at")
        b.click("#tab-paths")
        b.click("#row-0")
        self.wait_for_path(1)
        self.assertEqual(b.run("location.hash"), f"#{other}.1")
        b.ask("POST", "/back")
        b.wait(f"byId('path').hidden && location.hash === '#{other}'")
        while b.run("location.hash"):
            b.ask("POST", "/back")
        b.wait(f"byId('title').textContent === {json.dumps(first)}")

    def test_the_text_filter_matches_a_phrase_or_a_number(self) -> None:
        b, paths = self.browser, findings("contains")["paths"]
        self.open("contains")
        without_head = [path["number"] for path in paths if "this.head = null" in path["condition"]]
        for text, wanted in (("this.head  = null", without_head), ("#2", [2])):
            b.run(f"(list.search.value = {json.dumps(text)}, filterByText())")
            self.assertEqual(self.numbers(), wanted)

    def test_a_large_heap_is_readable_and_zooms(self) -> None:
        b = self.browser
        self.open("long")
        b.run("openPath(0)")
        scale = "[document.querySelector('#path .heap svg')].map((svg) => svg.clientWidth / svg.viewBox.baseVal.width)[0]"
        self.assertGreaterEqual(12 * b.run(scale), 11)
        before = b.run(scale)
        b.click("#path .zoom-in")
        self.assertGreater(b.run(scale), 1.2 * before)
        b.click("#path .whole-window")
        self.assertEqual(b.run("document.querySelector('.heap.whole').offsetWidth"), b.run("innerWidth"))
        b.click("#path .zoom-fit")
        box = "document.querySelector('.whole .drawing')"
        self.assertEqual(b.run(f"{box}.scrollWidth"), b.run(f"{box}.clientWidth"))
        b.keys("Escape")
        self.assertEqual((b.count(".heap.whole"), b.run("view.path")), (0, 0))

    def test_a_failing_path_opens_at_its_failing_line(self) -> None:
        self.open("contains")
        failing = next(path for path in findings("contains")["paths"] if path["outcome"] == "null dereference")
        self.open_path(failing)
        self.assertEqual(self.browser.run("document.querySelector('.line.here').id"), f"line-{failing['where']['line']}")
        self.assertIn("ends the path", self.browser.text(".steps [aria-current]"))

    def test_the_focus_survives_next(self) -> None:
        b = self.browser
        self.open("contains")
        last = b.run("view.run.size")
        b.run(f"openPath({last - 4})")
        b.click("#next")
        for number in (last - 2, last - 1):
            self.wait_for_path(number)
            self.assertEqual(b.focused(), "next")
            b.keys("Enter")
        self.wait_for_path(last)
        self.assertEqual(b.focused(), "previous")

    def test_paper_has_the_title_of_each_defect(self) -> None:
        b = self.browser
        self.open("class")
        b.click("#tab-paths")

        def use(media: str) -> None:
            b.ask("POST", "/goog/cdp/execute", {"cmd": "Emulation.setEmulatedMedia", "params": {"media": media}})
        use("print")
        self.addCleanup(use, "")
        b.run("dispatchEvent(new Event('beforeprint'))")
        self.assertEqual(b.run("[...document.querySelectorAll('.card h2')].filter((one) => one.checkVisibility()).length"),
                         b.run("found.check.defects.length + found.check.unconfirmed.length"))


if __name__ == "__main__":
    if not driver.is_installed():
        sys.exit("page_test: chromium and chromedriver are not installed")
    unittest.main(argv=[sys.argv[0], *rest], verbosity=1)
