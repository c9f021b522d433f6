// The address is the page's state: `#1.4?line=7&tab=run` has the method, the open path, the filter and the tab. Each change makes
// an entry in the browser's history, and the page follows an address that is edited or comes back.

const address = { following: 0, home: null };  // home: what the empty address stands for
const addressForm = /^#(\d*)(?:\.(\d+))?(?:\?(.*))?$/;

function addressOfView() {
  const query = new URLSearchParams(Object.keys(noFilter).filter((key) => filter[key] !== noFilter[key]).map((key) => [key, filter[key]]));
  if (view.tab !== tabs[1].id) query.set("tab", view.tab);
  const path = view.path === null ? "" : `.${view.run.number[view.path]}`;
  return `#${view.run?.at ?? 0}${path}${query.size ? `?${query}` : ""}`;
}

function noteAddress(replaces = false) {
  const now = addressOfView();
  if (address.following || now === (location.hash || address.home)) return;
  history[replaces ? "replaceState" : "pushState"](null, "", now);
}

/** A value that the run does not have is ignored. */
function filterOf(query, run) {
  const number = (key, isValid) => (/^\d+$/.test(query.get(key)) && isValid(Number(query.get(key))) ? Number(query.get(key)) : null);
  return {
    text: query.get("text") ?? "", outcome: run.outcome.includes(query.get("outcome")) ? query.get("outcome") : "",
    line: number("line", (line) => sourceRows[line - 1]), step: number("step", (step) => sideWords[run.places[step >> 1]?.kind]), end: number("end", (end) => run.places[end]),
    sort: Object.hasOwn(sorts, query.get("sort")) ? query.get("sort") : noFilter.sort, down: query.get("down") === "true",
  };
}

async function showAddressedPaths(run, number, query) {
  if (run !== view.run || run.size < run.total || !run.reading) await lookAt(run);
  Object.assign(filter, filterOf(query, run));
  await readConditions(run);
  const path = run.number.indexOf(Number(number)), before = view.path;
  showFilter();
  refilter();
  if (path >= 0) return openPath(path);
  showList();
  moveTo(Math.max(0, shown.indexOf(before)));
  if (number !== undefined) say(`The page has no path ${number}`);
}

async function followAddress() {
  const [, at, number, rest] = (location.hash || address.home).match(addressForm) ?? [];
  if (at === undefined) return;  // a link inside the page
  const query = new URLSearchParams(rest), run = found.runs[Number(at)] ?? view.run;
  ++address.following;
  showTab(tabs.some(({ id }) => id === query.get("tab")) ? query.get("tab") : tabs[1].id);
  if (run) await showAddressedPaths(run, number, query);
  --address.following;
  noteAddress(true);
}
