// One path: its condition, writes and result, its heaps, its steps through the source.

const pathView = { element: null, steps: [], heaps: null, at: 0 };
const mostGuardedAtOnce = 8;  // a heap with more guarded values is crowded

/** A step as a sentence: `this.head` is not null. */
function stepWords(step) {
  const subject = make("code", {}, step.subject ?? step.where.text), words = sideWords[step.kind];
  if (words) return [subject, " ", make("b", {}, words[step.result ? 0 : 1])];
  if (step.kind === "dispatch") return [subject, " runs ", make("code", {}, step.method)];
  if (step.kind === "join") return [`${step.flows} flows are merged`];
  if (step.kind === "handler") return [`the exception is ${step.result ? "" : "not "}caught as `, make("code", {}, step.class)];
  return [make("code", {}, step.class), " is not caught"];
}

function stepList(path) {
  const steps = path.decisions.filter((step, at) => !isRepeatedBy(step, path.decisions[at + 1]));
  pathView.steps = steps.map((step) => step.where);
  const entry = (where, words, at) => make("li", {}, make("button", { type: "button", onclick: () => goToStep(at) },
    make("span", { class: "nr" }, String(at + 1)), make("span", { class: "at", title: placeText(where) }, isHome(where) && where.file ? `line ${where.line}` : placeText(where)),
    make("span", { class: "words" }, words)));
  const rows = steps.map((step, at) => entry(step.where, stepWords(step), at));
  if (path.where) {
    pathView.steps.push(path.where);
    const thrown = path.thrown_at ? `, thrown at ${placeText(path.thrown_at)}` : "";
    rows.push(entry(path.where, [make("code", {}, path.where.text), " ends the path: ", make("b", {}, path.outcome), thrown], rows.length));
  }
  pathView.list = make("ol", { class: "steps", "aria-label": "Steps" }, rows);
  return pathView.list;
}

function goToStep(at) {
  if (at < 0 || at >= pathView.steps.length) return;
  view.step = at;
  pathView.list.querySelector("[aria-current]")?.removeAttribute("aria-current");
  const button = pathView.list.children[at].firstChild;
  button.setAttribute("aria-current", "step");
  const box = pathView.list, top = button.parentNode.offsetTop - box.offsetTop;
  if (top < box.scrollTop || top > box.scrollTop + box.clientHeight - 30) box.scrollTop = top - box.clientHeight / 2;
  const where = pathView.steps[at];
  if (isHome(where)) pointAt(where.line);
  disableEither(...pathView.walk, at === 0, at === pathView.steps.length - 1);
}

/** Left and right of a number: "2 of 5". */
function walker(label, count, start, show) {
  let at = start;
  const text = make("span", { role: "status" });
  const move = (by) => { if (at + by < 0 || at + by >= count()) return; at += by; update(); show(at); };
  const back = make("button", { type: "button", "aria-label": `Previous ${label}`, onclick: () => move(-1) }, "‹");
  const on = make("button", { type: "button", "aria-label": `Next ${label}`, onclick: () => move(1) }, "›");
  const update = () => { text.textContent = `${at + 1} of ${count()}`; disableEither(back, on, at <= 0, at + 1 >= count()); };
  update();
  return { element: make("span", { class: "bar-line" }, back, text, on), move };
}

/** The definitions of the short names that the texts use, directly or through other definitions. */
function definitionsFor(texts, { definitions = [] }) {
  const meanings = new Map(definitions.map(({ name, value }) => [name, value]));
  const namesIn = (text) => text.match(/(?<![\w.])[A-Za-z]+\d+\b/g) ?? [];
  const used = new Set(texts.flatMap(namesIn));
  for (const name of used) for (const other of namesIn(meanings.get(name) ?? "")) used.add(other);
  return definitions.filter(({ name }) => used.has(name));
}

/** A section with rows of a label and a formula; nothing if there are no rows. */
function formulaSection(id, title, rows) {
  if (!rows.length) return null;
  return make("section", {}, make("h3", {}, title), make("dl", { id, class: "formulas", tabindex: "0", "aria-label": title },
    rows.map(([label, text]) => [make("dt", {}, label), make("dd", {}, text)])));
}

const definitionRows = (definitions) => definitions.map(({ name, value }) => [name, value]);
const writeRows = (path) => (path.writes ?? []).map(({ number, field, value }) => [String(number), `${field} := ${value}`]);
const ownTexts = (path) => [...path.condition, ...writeRows(path).flat(), path.result ?? ""];

function foldedRows(path) {
  const levels = (call) => (call.levels === undefined ? "any depth" : `up to ${call.levels} ${call.levels === 1 ? "level" : "levels"}`);
  return (path.folded ?? []).map((call) => [call.heap === "changed" ? "changed heap" : levels(call),
    `${call.method}(${call.arguments.join(", ")})${call.result ? ` = ${call.result}` : ""}${call.guard === "true" ? "" : ` if ${call.guard}`}`]);
}

/** `writes` has the rows of the terminal, if some writes are overwritten. */
function effectSections({ path, writes }) {
  const rows = writes ? definitionRows(writes) : writeRows(path);
  const names = definitionRows(definitionsFor([...ownTexts(path), ...rows.flat()], path));
  const hasLateReads = path.writes && [...ownTexts(path), ...names.flat()].some((text) => /@\d/.test(text));
  return [formulaSection("folded", "Folded calls of the invariant", foldedRows(path)), formulaSection("writes", "Writes", rows), formulaSection("names", "Short names", names),
    hasLateReads ? make("p", { class: "soft" }, make("code", {}, "a.f"), " is a field at the start, and ", make("code", {}, "a.f@2"), " is that field after write 2.") : null];
}

/** The short names that only the pictures use. */
function heapNames(path, heaps) {
  const texts = heaps.flatMap(fieldsOf).flatMap((field) => field.cases).flatMap((one) => [one.guard, one.value]);
  const above = new Set(definitionsFor(ownTexts(path), path));
  return formulaSection("heap-names", "Short names in the heap", definitionRows(definitionsFor(texts, path).filter((one) => !above.has(one))));
}

/** No field is marked, and no object has come or gone. */
function isUnchanged(first, last) {
  const statics = (heap) => JSON.stringify((heap.statics ?? []).map((field) => [field.name, valueText(field)]));
  return first.objects.length === last.objects.length && first.objects.every((object) => !object.gone) && statics(first) === statics(last)
    && last.objects.every((object) => object.input && object.fields.every((field) => field.before === undefined));
}

function drawPathHeaps() {
  const { path, start, changed, cases, box } = pathView.heaps;
  const one = pathView.one ? cases.all[pathView.at] : null;
  const [first, last] = one ? compared(one.start, one.end, (object, field, was) => valueText(field) !== was)
    : compared(start, path.heap, (object, field) => changed.has(field));
  const which = !one ? "" : one.aliases ? `, with ${plural(one.aliases, "alias", "aliases")}` : ", without aliases";
  box.replaceChildren(make("div", {},
    one && !one.isChecked ? make("p", { class: "note", id: "unchecked" }, "The page cannot evaluate every test of this path, so the path may exclude this heap.") : null,
    make("div", { class: "heaps" }, isUnchanged(first, last) ? drawnHeap(last, `At the start and, unchanged, at the end${which}`)
      : [drawnHeap(first, `At the start${which}`), drawnHeap(last, "At the end")]), heapNames(path, [first, last])));
}

/** The switch between the guarded picture and single heaps. */
function heapTools(cases) {
  const walk = walker("heap", () => cases.all.length, 0, (at) => { pathView.at = at; drawPathHeaps(); });
  if (!cases.isWhole) walk.element.append(make("span", { class: "soft" }, "there may be more"));
  const update = () => {
    together.setAttribute("aria-pressed", String(!pathView.one));
    single.setAttribute("aria-pressed", String(pathView.one));
    walk.element.hidden = !pathView.one;
  };
  const choose = (one) => { pathView.one = one; update(); drawPathHeaps(); };
  const together = make("button", { type: "button", id: "all-heaps", onclick: () => choose(false) }, "All at once, with guards");
  const single = make("button", { type: "button", id: "one-heap", onclick: () => choose(true) }, "One of these heaps");
  pathView.walkHeaps = (by) => { if (pathView.one) walk.move(by); else choose(true); };
  update();
  return [together, single, walk.element];
}

function heapSection({ path, start, changed: places }) {
  const changed = new Set(places.map(([object, field]) => path.heap.objects[object].fields[field]));
  const cases = heapsOf(path, start), box = make("div");
  const isCrowded = [start, path.heap].some((heap) => guardedCount(heap) > mostGuardedAtOnce);
  pathView.heaps = { path, start, changed, cases, box };
  pathView.one = isCrowded && Boolean(cases.all[0]?.isChecked);
  pathView.at = 0;
  drawPathHeaps();
  return make("section", {}, make("div", { class: "bar-line" }, make("h3", {}, "Heap"), cases.all.length ? heapTools(cases) : null), box);
}

/** A heap literal with a line an object. */
function literalText({ objects, ...rest }) {
  const lines = Object.entries(objects).map(([id, object]) => `  ${JSON.stringify(id)}: ${JSON.stringify(object)}`);
  return `${JSON.stringify(rest).slice(0, -1)}${Object.keys(rest).length ? ", " : ""}"objects": {\n${lines.join(",\n")}}}`;
}

function inputSection(path) {
  if (!path.witness) return null;
  const text = literalText(path.witness);
  const title = make("h3", {}, path.answer === "holds" ? "An input for which the expression holds" : "An input that takes it");
  if (path.witness_in_java !== undefined)
    return make("section", {}, title, path.witness_in_java ? codeBox(path.witness_in_java, "the input") : null,
      make("p", { class: "soft" }, "Whatever is not named is null, false or 0. ",
        make("button", { type: "button", onclick: () => savedFile("input.json", "application/json", [text]) }, "Save for --heap")));
  return make("section", {}, title, codeBox(text, "the input"),
    make("p", { class: "soft" }, "Saved as input.json, it is replayed by "), codeBox(view.run.replay, "the command"));
}

function pathTools(at) {
  const to = (by) => () => { chosen = at + by; openPath(shown[chosen]); };
  return make("div", { class: "bar-line" },
    make("button", { type: "button", id: "back", onclick: closePath }, "← All paths"), make("span", { class: "grow" }),
    make("button", { type: "button", id: "previous", disabled: at <= 0, onclick: to(-1), "aria-label": "Previous path" }, "‹ Previous"),
    make("span", { class: "soft" }, `${grouped(at + 1)} of ${grouped(shown.length)}`),
    make("button", { type: "button", id: "next", disabled: at + 1 >= shown.length, onclick: to(1), "aria-label": "Next path" }, "Next ›"));
}

function stepSection(path) {
  const rows = stepList(path);
  const count = pathView.steps.length;
  const walk = (by) => make("button", { type: "button", "aria-label": by < 0 ? "Previous step" : "Next step", onclick: () => goToStep(view.step + by) }, by < 0 ? "‹" : "›");
  const back = walk(-1), on = walk(1);
  pathView.walk = [back, on];
  return make("section", {}, make("div", { class: "bar-line" }, make("h3", {}, "Steps"), count ? [back, on] : null, make("span", { class: "soft" }, count ? "A click on a step shows its line." : "The path has no decisions.")), count ? rows : null);
}

function pathNotes(path) {
  const notes = [];
  if (path.open_because) notes.push(`The expression may hold here: ${path.open_because}.`);
  if (!path.certain) notes.push("This path depends on a query that the solver could not decide, so it may be infeasible.");
  const bound = path.left_out_by;
  if (bound) notes.push(`Larger inputs ${bound.certain ? "are" : "may be"} left out of this path by ${bound.option}.`);
  return notes.map((text) => make("p", { class: "note" }, text));
}

async function openPath(path) {
  const run = view.run;
  view.path = path;
  if (shown[chosen] !== path) chosen = Math.max(0, shown.indexOf(path));
  const known = await run.behind(path);
  if (view.path !== path || view.run !== run) return;
  noteAddress();
  const focused = pathView.element.contains(document.activeElement) ? document.activeElement.id : "";
  const title = make("h2", { class: "path-title", tabindex: "-1" }, `Path ${run.number[path]}`, run.may[path] ? badge("may") : null, badge(run.outcome[path]), make("code", {}, known?.path.result ?? endText(run, path)));
  const conjuncts = known ? known.path.condition : run.condition[path].split(" and ").filter(Boolean);
  pathView.steps = [];
  pathView.heaps = pathView.walkHeaps = null;
  const parts = known ? [effectSections(known), heapSection(known), pathNotes(known.path), stepSection(known.path), inputSection(known.path)]
    : [make("p", { class: "note" }, "The page has no room for the steps and heaps of this path. ", make("code", {}, `heapsum run … --path ${run.number[path]}`), " shows it.")];
  pathView.element.replaceChildren(pathTools(chosen), title, make("section", {}, make("h3", {}, "Condition"), conjuncts.length
    ? make("ul", { class: "conjuncts", tabindex: "0", "aria-label": "Condition" }, conjuncts.map((text) => make("li", {}, text))) : make("p", {}, "Every input takes this path.")), ...parts.flat().filter(Boolean));
  byId("list").hidden = true;
  pathView.element.hidden = false;
  pathView.element.scrollTop = 0;
  view.step = null;
  pointAt(0);
  if (pathView.steps.length) goToStep(signOf(run.outcome[path])[1] === "bad" ? pathView.steps.length - 1 : 0);
  const walkers = ["previous", "next"].includes(focused) ? [focused, "previous", "next"].map(byId) : [];
  (walkers.find((button) => !button.disabled) ?? title).focus({ preventScroll: true });
}

function showList() {
  byId("list").hidden = false;
  pathView.element.hidden = true;
  view.path = null;
  pointAt(0);
  drawRows();
}

function closePath() {
  showList();
  noteAddress();
  moveTo(chosen);
  list.rows.focus();
}
