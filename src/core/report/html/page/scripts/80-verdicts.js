// What `check` found: verdict, defects with their inputs drawn, properties, methods, tests.

const verdictWords = {
  safe: "Safe: nothing fails, under the assumptions stated below", "safe within bounds": "Safe within bounds: nothing fails within the bounds that were accepted", violation: "Violation: a counterexample was found and reproduced", inconclusive: "Inconclusive: not every input was covered",
};

function reasonList(reasons) {
  return reasons.length ? make("ul", {}, reasons.map((reason) => make("li", {}, reason))) : null;
}

function placeButton(where) {
  if (!isHome(where)) return make("code", {}, placeText(where));
  return make("button", { type: "button", class: "plain", "aria-label": `Show line ${where.line}`, onclick: () => { showSourceTab(); noteAddress(); pointAt(where.line); } }, make("code", {}, placeText(where)));
}

/** A defect's condition has its tests, and then the entries that explain their short names. */
function failingInputs(condition) {
  const mark = "where: ";
  const list = (texts) => make("ul", { class: "conjuncts" }, texts.map((text) => make("li", {}, text)));
  const tests = condition.filter((text) => !text.startsWith(mark));
  const legend = condition.filter((text) => text.startsWith(mark)).map((text) => text.slice(mark.length));
  return make("section", {}, make("h3", {}, "Inputs that fail in the same way"),
    tests.length ? list(tests) : make("p", {}, "every input"),
    legend.length ? [make("p", { class: "soft" }, "where"), list(legend)] : null);
}

function symbolicInput(defect) {
  const steps = defect.decisions.map((step) => make("li", {}, make("span", { class: "soft" }, `${placeText(step.where)}: `), stepWords(step)));
  return [
    make("section", {}, make("h3", {}, "Counterexample"), codeBox(defect.call, "the call"),
      defect.heap?.objects.length ? drawnHeap(defect.heap, "The input") : null,
      defect.input ? make("details", {}, make("summary", {}, "as --heap reads it"), codeBox(literalText(defect.input), "the input")) : null),
    defect.values?.length ? make("section", {}, make("h3", {}, "Values"), reasonList(defect.values)) : null,
    failingInputs(defect.condition),
    steps.length ? make("details", {}, make("summary", {}, plural(steps.length, "step")), make("ol", {}, steps)) : null,
  ];
}

/** The test of a kept invariant that fails, and the structure in which its node is marked. */
function brokenInvariant(broken) {
  return make("section", {}, make("h3", {}, "What broke"),
    make("p", {}, placeButton(broken.test), " ", broken.failure),
    broken.writes.length ? [make("p", { class: "soft" }, broken.are_writes_of_node ? `${broken.node} was written at` : "The method wrote"),
      make("ul", {}, broken.writes.map((write) => make("li", {}, placeButton(write), " ", make("code", {}, write.text))))] : null,
    broken.before.length ? [make("p", { class: "soft" }, "Before"), codeBox(broken.before.join("\n"), "the structure before")] : null,
    make("p", { class: "soft" }, "After"), codeBox(broken.after.join("\n"), "the structure after"),
    broken.heap.objects.length ? drawnHeap(broken.heap, "After the method") : null);
}

function defectCard(defect, at) {
  const confirmed = !defect.because;
  return make("article", { class: "card", "aria-labelledby": `defect-${at}` },
    make("div", { class: "bar-line" }, make("h2", { id: `defect-${at}` }, badge(confirmed ? "fail" : "open", defect.exception ?? defect.kind)), placeButton(defect.where), make("code", {}, defect.where.text)),
    defect.because ? make("p", { class: "note" }, `This defect was not reproduced: ${defect.because}`) : null,
    defect.thrown_at ? make("p", { class: "soft" }, `It is thrown at ${placeText(defect.thrown_at)}.`) : null,
    defect.label ? make("p", { class: "label" }, make("strong", {}, defect.label), defect.label_reason ? `: ${defect.label_reason}` : null) : null,
    defect.broken ? brokenInvariant(defect.broken) : null,
    defect.made_by
      ? [make("section", {}, make("h3", {}, "Calls that reach it"), codeBox(defect.made_by.map((call) => `${call};`).join("\n"), "the calls")),
        make("details", {}, make("summary", {}, "A symbolic input that fails there too"), symbolicInput(defect))]
      : symbolicInput(defect),
    defect.not_made ? make("p", { class: "soft" }, `Calls: ${defect.not_made}`) : null,
    confirmed && defect.replayed_on ? make("p", { class: "soft" }, `Reproduced on ${defect.replayed_on}.`) : null,
    defect.refused?.length ? make("p", { class: "note" }, `The sandbox refused ${defect.refused.join(", ")}`) : null);
}

/** Bugs come first. The defects that the search of states did not reach are behind one line for each method. */
function defectCards() {
  const all = [...found.check.defects, ...found.check.unconfirmed];
  const card = (at) => defectCard(all[at], at);
  const folded = new Set(found.folds.flatMap((fold) => fold.defects));
  const isBug = (at) => ["bug", "broken law"].includes(all[at].label);
  const listed = [...all.keys()].filter((at) => !folded.has(at)).sort((a, b) => isBug(b) - isBug(a));
  return [...listed.map(card), ...found.folds.map((fold) => make("details", { class: "card" }, make("summary", {}, fold.line), fold.defects.map(card)))];
}

function propertyTable(properties) {
  return table([{ text: "Result" }, { text: "Property" }, { text: "Location" }, { text: "Expression" }],
    properties.map((one) => [badge(one.standing), one.kind, placeButton(one.where), make("code", {}, one.where.text)]), "Properties");
}

function methodTable(methods) {
  return table([{ text: "Method" }, { text: "Verdict" }, { text: "Paths", figure: true }, { text: "Cut", figure: true }, { text: "Why not safe" }],
    methods.map((one) => [make("code", {}, one.entry), badge(one.verdict), grouped(one.paths.complete), grouped(one.paths.cut), reasonList(one.reasons) ?? ""]), "Methods");
}

function verdictPanel() {
  const { verdict, properties, methods } = found.check;
  const section = (title, ...what) => make("section", {}, make("h3", {}, title), ...what);
  return [
    make("p", { class: `verdict ${verdict}` }, make("span", { class: "sign", "aria-hidden": "true" }, signOf(verdict)[0]), verdictWords[verdict]),
    ...defectCards(),
    section("What the verdict rests on", statementList(found.statements, "conclusion")),
    ...methods.filter((one) => one.state_search?.sentence && !found.statements.some(({ text }) => text === one.state_search.sentence)).map((one) => make("p", { class: "note" }, `${one.entry}: ${one.state_search.sentence}`)),
    ...(found.tests.length ? [section("Tests that reproduce the defects", ...found.tests.flatMap((test) => [make("p", { class: "mono soft" }, test.file), codeBox(test.text, test.file)]))] : []),
    section("Methods", methodTable(methods)),
    section("Properties", properties.length ? propertyTable(properties) : make("p", {}, "Nothing in it can fail.")),
  ];
}
