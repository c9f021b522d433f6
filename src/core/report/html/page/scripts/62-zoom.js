// The size of a heap's picture. It shrinks to its box only while its text stays readable, and then scrolls.

const leastOwnScale = 0.92, zoomStep = 1.25, zoomRange = [0.1, 4];

/** Returns whether a picture had the whole window. */
function leaveWholeWindow() {
  const button = document.querySelector(".heap.whole .whole-window");
  button?.click();
  button?.focus();
  return Boolean(button);
}

function zoomTools(figure, width, height) {
  const box = figure.querySelector(".drawing"), svg = box.querySelector("svg");
  svg.style.minWidth = `${Math.round(leastOwnScale * width)}px`;
  const scale = () => svg.getBoundingClientRect().width / width;
  const setScale = (wanted) => {
    const to = Math.min(zoomRange[1], Math.max(zoomRange[0], wanted)), by = to / scale();
    const centre = [box.scrollLeft + box.clientWidth / 2, box.scrollTop + box.clientHeight / 2];
    svg.style.minWidth = svg.style.maxWidth = `${to * width}px`;
    box.scrollTo(by * centre[0] - box.clientWidth / 2, by * centre[1] - box.clientHeight / 2);
  };
  const fit = () => {
    const margin = 20, byHeight = figure.classList.contains("whole") ? (box.clientHeight - margin) / height : 1;
    setScale(Math.min((box.clientWidth - margin) / width, byHeight));
  };
  const button = (name, text, onclick, label = text) => make("button", { type: "button", class: name, "aria-label": label, title: label, onclick }, text);
  const whole = button("whole-window", "Window", () => whole.setAttribute("aria-pressed", String(figure.classList.toggle("whole"))), "Use the whole window");
  whole.setAttribute("aria-pressed", "false");
  return make("div", { class: "zoom" }, button("zoom-out", "−", () => setScale(scale() / zoomStep), "Zoom out"),
    button("zoom-in", "+", () => setScale(scale() * zoomStep), "Zoom in"), button("zoom-fit", "Fit", fit), whole);
}
