// The source, and what is known of its lines.

const source = found.sources[0] ?? null;
const isHome = (where) => source !== null && (where.file ?? "") === source.at;
const sourceRows = [];  // by line - 1

const wordsOf = {
  javalite: /;.*|"(?:[^"\\]|\\.)*"|\b(?:class|extends|if|else|while|begin|var|in|new|and|or|not|assert|assume|null|true|false|this|throw|try|catch|bool|int|long|float|double|instanceof|cast|requires|ensures|invariant|result|old)\b/g,
  java: /\/\/.*|\/\*.*?(?:\*\/|$)|"(?:[^"\\]|\\.)*"|\b(?:abstract|assert|boolean|break|byte|case|catch|char|class|continue|default|do|double|else|enum|extends|final|finally|float|for|if|implements|import|instanceof|int|interface|long|native|new|null|package|private|protected|public|return|short|static|super|switch|this|throw|throws|true|false|try|void|while)\b/g,
};

/** Words of the language bold, comments soft. */
function coloured(text) {
  const pattern = source.at ? wordsOf.java : wordsOf.javalite;
  const pieces = [];
  let end = 0;
  for (const hit of text.matchAll(pattern)) {
    pieces.push(text.slice(end, hit.index));
    const quiet = hit[0].startsWith(";") || hit[0].startsWith("/");
    pieces.push(hit[0].startsWith('"') ? hit[0] : make(quiet ? "i" : "b", {}, hit[0]));
    end = hit.index + hit[0].length;
  }
  pieces.push(text.slice(end));
  return pieces;
}

/** The whole row does what its count does. A chip has its own filter, and a selection of text is no click. */
function clickOnLine(event, line) {
  if (!view.run || event.target.closest("button, .marks") || !getSelection().isCollapsed) return;
  if (sourceRows[line - 1].row.querySelector("button.reach")) onlyPaths({ line });
  else say(`No path comes to line ${line}`);
}

function showSource() {
  const list = byId("source-lines");
  byId("source-name").textContent = source ? source.name : "The source is not here";
  if (!source) {
    list.append(make("p", { class: "empty" }, "A page shows the source of a Java class where its .java file lies beside the class."));
    return;
  }
  const lines = source.text.replace(/\n$/, "").split("\n");
  lines.forEach((text, at) => {
    const deep = text.match(/^\s*/)[0].length + 2;
    const reach = make("span", { class: "reach" });
    const marks = make("span", { class: "marks" });
    const row = make("div", { class: "line", role: "listitem", id: `line-${at + 1}`, onclick: (event) => clickOnLine(event, at + 1) },
      make("span", { class: "number" }, String(at + 1)), reach,
      make("span", { class: "what" }, make("span", { class: "code", style: `--deep:${deep}ch` }, coloured(text) , "\u200b"), marks));
    sourceRows.push({ row, reach, marks });
    list.append(row);
  });
}

/** Per line: paths that come to it, decisions with how many paths took each side, ends of paths. */
function lineFacts(run) {
  const facts = sourceRows.map(() => ({ reach: 0, decisions: new Map(), ends: new Map() }));
  const at = (where) => (isHome(where) ? facts[where.line - 1] : undefined);
  const reach = new Int32Array(facts.length + 2), ends = new Int32Array(run.places.length);
  const sides = new Int32Array(2 * run.places.length), seen = new Int32Array(2 * run.places.length).fill(-1);  // by step
  for (let path = 0; path < run.size; ++path) {
    for (const line of run.linesOf(path)) ++reach[line];
    for (const step of run.stepsOf(path)) {
      if (seen[step] !== path) ++sides[step];
      seen[step] = path;
    }
    if (run.place[path] >= 0) ++ends[run.place[path]];
  }
  facts.forEach((line, number) => { line.reach = reach[number + 1]; });
  run.places.forEach((place, number) => {
    const line = at(place.where);
    const yes = sides[2 * number + 1], no = sides[2 * number];
    if (line && yes + no > 0) line.decisions.set(number, [yes, no]);
    if (line && ends[number] > 0) line.ends.set(number, ends[number]);
  });
  return facts;
}

const sideWords = {
  "branch": ["is true", "is false"], "equality": ["is true", "is false"], "null check": ["is null", "is not null"],
  "class test": ["holds", "does not hold"], "zero check": ["is zero", "is not zero"], "bounds": ["is within bounds", "is out of bounds"],
};

/** Of what should not happen, the side on which it does. */
const wrongSides = { "null check": 0, "zero check": 0, "bounds": 1 };

const mostChips = 3;
/** Which chips a line keeps, the most important first. */
const ranks = { failure: 0, end: 1, decision: 2, open: 3, check: 4, other: 5 };

/** A chip names an expression, and says something of it. */
function chip(rank, subject, colour, ...says) {
  const element = make("span", { class: `mark ${colour}` }, make("code", { class: "subject", title: subject }, shortened(subject, 26)), says);
  return { rank, subject, element };
}

const chipButton = (text, title, onclick) => make("button", { type: "button", title, onclick }, text);

/** One decision: how many paths took which side; each side shows them. A check that never fails has no chip. */
function decisionChip(run, number, [yes, no]) {
  const { kind, subject } = run.places[number];
  // Only the paths that fail an assert of Java come to this decision.
  const words = sideWords[kind], wrong = kind === "branch" && /^assert\b/.test(subject) ? 1 : wrongSides[kind];
  if (!words || (wrong !== undefined && [yes, no][wrong] === 0)) return null;
  const side = (count, at) => {
    const word = words[at].replace(/^is /, "");
    return count === 0 ? make("span", { class: "never" }, `never ${word}`)
      : chipButton(`${word} ${grouped(count)}`, `${subject} ${words[at]} on ${plural(count, "path")}; show them`, () => onlyPaths({ step: 2 * number + 1 - at }));
  };
  const sides = [yes, no].map(side).filter((_, at) => wrong === undefined || at === wrong);
  return chip(wrong === undefined ? ranks.decision : ranks.check, subject, "side", sides);
}

function endChip(run, number, count) {
  const { kind, where } = run.places[number];
  const [sign, colour] = signOf(kind);
  return chip(colour === "bad" ? ranks.failure : ranks.end, where.text, colour,
    chipButton(`${sign} ${kind} ${grouped(count)}`, `${plural(count, "path")} end here; show them`, () => onlyPaths({ end: number })));
}

function propertyChip({ kind, standing, where }) {
  const [sign, colour] = signOf(standing);
  const words = standing === "fail" ? kind : `open: ${kind}`;
  return chip(standing === "fail" ? ranks.failure : ranks.open, where.text, colour,
    chipButton(`${sign} ${words}`, "Show the verdicts", () => showTab("verdicts")));
}

/** By line, the properties that fail or are open. */
function propertiesByLine() {
  const lines = new Map();
  for (const property of found.check?.properties ?? []) {
    if (!isHome(property.where) || !["fail", "open"].includes(property.standing)) continue;
    if (!lines.has(property.where.line)) lines.set(property.where.line, []);
    lines.get(property.where.line).push(property);
  }
  return lines;
}

/** A failing property has no chip beside the one of the paths that end in it, nor a test beside the one of its branch. */
function chipsOf(run, line, properties) {
  const ends = [...(line?.ends ?? [])].filter(([number]) => run.places[number].kind !== "returned");
  const isEnd = ({ kind, where }) => ends.some(([number]) => run.places[number].kind === kind && run.places[number].where.text === where.text);
  const decided = [...(line?.decisions ?? [])].map(([number, counts]) => decisionChip(run, number, counts))
    .filter((one) => one && !(one.rank === ranks.check && ends.length));
  const bySubject = new Map(decided.map((one) => [`${one.rank} ${one.subject}`, one]));
  return [...ends.map(([number, count]) => endChip(run, number, count)), ...bySubject.values(), ...properties.filter((one) => !isEnd(one)).map(propertyChip)];
}

/** Numbers and marks of all lines, for the method that is looked at. */
function markLines() {
  const run = view.run;
  const facts = run ? lineFacts(run) : [];
  const properties = propertiesByLine();
  const likely = likelyLines();
  sourceRows.forEach(({ row, marks }, at) => {
    const line = facts[at];
    const button = make(line?.reach ? "button" : "span", { class: "reach", type: line?.reach ? "button" : null });
    if (line?.reach) {
      button.append(grouped(line.reach), make("span", { class: "bar", style: `width:${100 * line.reach / run.size}%` }));
      button.setAttribute("aria-label", `Line ${at + 1}: ${plural(line.reach, "path")} come here; show them`);
      button.addEventListener("click", () => onlyPaths({ line: at + 1 }));
    }
    row.querySelector(".reach").replaceWith(button);
    row.classList.toggle("untouched", run !== null && run.size > 0 && !line?.reach);
    const chips = [...chipsOf(run, line, properties.get(at + 1) ?? []), ...(likely.get(at + 1) ?? [])].sort((a, b) => a.rank - b.rank);
    const kept = chips.filter((one, at) => one.rank !== ranks.open || chips[at - 1]?.rank !== ranks.open).slice(0, mostChips);  // one open property is enough
    const more = chips.filter((one) => !kept.includes(one)).map(({ subject, element }) => `${subject}: ${[...element.children].slice(1).map((part) => part.textContent).join(", ")}`);
    marks.replaceChildren(...kept.map((one) => one.element),
      ...(more.length ? [make("span", { class: "more", title: more.join("\n") }, `+${more.length}`)] : []));
  });
}

/** The line is in sight, and marked. 0: none. */
function pointAt(line) {
  document.querySelector(".line.here")?.classList.remove("here");
  const row = sourceRows[line - 1]?.row;
  if (!row) return;
  row.classList.add("here");
  const list = byId("source-lines");
  const top = row.offsetTop - list.offsetTop;
  if (top < list.scrollTop + 40 || top > list.scrollTop + list.clientHeight - 60) list.scrollTop = top - list.clientHeight / 3;
}
