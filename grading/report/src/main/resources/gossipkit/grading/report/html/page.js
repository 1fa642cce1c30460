"use strict";

// Copying: a button copies the code beside it. Where the browser forbids that, the code is selected.
document.addEventListener("click", async (event) => {
  const button = event.target.closest("[data-copy]");
  if (!button) return;
  const code = button.parentElement.querySelector("code");
  getSelection().selectAllChildren(code);
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = "Copied";
  } catch {
    button.textContent = document.execCommand("copy") ? "Copied" : "Selected";
  }
});

// A link into a closed fold opens it, and all that it is in.
function unfold(hash) {
  const target = hash && document.getElementById(decodeURIComponent(hash.slice(1)));
  for (let at = target; at; at = at.parentElement) {
    if (at.tagName === "DETAILS") at.open = true;
  }
  if (target) target.scrollIntoView();
}
document.addEventListener("click", (event) => unfold(event.target.closest("a[href^='#']")?.hash));
addEventListener("hashchange", () => unfold(location.hash));
unfold(location.hash);

// What a drawing shows in short is told in full below it.
for (const kind of ["pointerover", "focusin"]) {
  document.addEventListener(kind, (event) => {
    const shape = event.target.closest("[data-told]");
    if (!shape) return;
    const figure = shape.closest("figure");
    // A step that was chosen stays while the pointer crosses others.
    if (kind === "pointerover" && figure.querySelector(".step:focus")) return;
    figure.querySelector(".told").textContent = shape.querySelector("title").textContent;
    for (const held of figure.querySelectorAll(".held")) held.hidden = held.dataset.after !== shape.dataset.call;
    if (kind === "focusin") {
      for (const note of figure.querySelectorAll(".step-notes li")) {
        note.classList.toggle("selected", note.dataset.row === shape.dataset.row);
      }
    }
    // The details stick to the bottom of the window, where they must not cover the step.
    const bottom = shape.querySelector("rect").getBoundingClientRect().bottom;
    const covered = bottom > figure.querySelector(".chosen").getBoundingClientRect().top;
    if (kind === "focusin" && covered) scrollBy(0, bottom - innerHeight / 2);
  });
}

// A row of the list selects its step, in the picture that this screen shows.
document.addEventListener("click", (event) => {
  const note = event.target.closest(".step-notes [data-row]");
  if (!note || !getSelection().isCollapsed) return;
  const steps = note.closest("figure").querySelectorAll(`.step[data-row="${note.dataset.row}"]`);
  const step = [...steps].find((one) => one.getBoundingClientRect().height > 0);
  step.focus({ preventScroll: true });
  step.scrollIntoView({ block: "center", inline: "start" });
});

// The arrow keys go from step to step.
document.addEventListener("keydown", (event) => {
  const move = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (!move || !event.target.matches(".run .step")) return;
  const steps = [...event.target.parentElement.querySelectorAll('.step[tabindex="0"]')];
  steps[steps.indexOf(event.target) + move]?.focus();
  event.preventDefault();
});

// Paper cannot be unfolded.
let folded = [];
addEventListener("beforeprint", () => {
  folded = [...document.querySelectorAll("details:not([open])")];
  folded.forEach((details) => (details.open = true));
});
addEventListener("afterprint", () => folded.forEach((details) => (details.open = false)));
