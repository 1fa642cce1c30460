
// The table of learners has a filter. The browser's history keeps filter and order, so that Back and Reload restore them.
{
  const table = document.querySelector("table.learners");
  const rows = [...table.tBodies[0].rows];
  const sortButtons = [...table.tHead.querySelectorAll("button")];
  const search = document.getElementById("filter-name");
  const choices = [...document.querySelectorAll(".choices input")];
  const chosen = () => choices.find((choice) => choice.checked).value;
  const state = { search: "", choice: "all", sortedBy: [], ...history.state };

  // Unicode does not split these letters into a base letter and an accent.
  const plainLetters = { "\u00f8": "o", "\u0142": "l", "\u0111": "d", "\u00f0": "d", "\u0131": "i", "\u00df": "ss", "\u00e6": "ae", "\u0153": "oe", "\u00fe": "th", "\u2019": "'" };
  const plain = (text) =>
    text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replace(/\P{ASCII}/gu, (letter) => plainLetters[letter] ?? letter);
  const searchTexts = new Map(rows.map((row) => [row, plain(row.dataset.search)]));

  const remember = () => history.replaceState(Object.assign(state, { search: search.value, choice: chosen() }), "");
  const filter = () => {
    const words = plain(search.value).split(/[\s,]+/);
    const choice = chosen();
    for (const [row, text] of searchTexts) {
      row.hidden = !row.dataset.choices.split(" ").includes(choice) || !words.every((word) => text.includes(word));
    }
    document.getElementById("filter-count").textContent = `${rows.filter((row) => !row.hidden).length} of ${rows.length} rows shown`;
    remember();
  };

  // The page of a later batch may lack the choice. It then shows all rows.
  (choices.find((choice) => choice.value === state.choice) ?? choices[0]).checked = true;
  search.value = state.search;
  // Equal rows keep the order of earlier presses, so all presses are repeated.
  for (const title of state.sortedBy) sortButtons.find((button) => button.textContent === title)?.click();
  filter();

  for (const input of [search, ...choices]) input.addEventListener("input", filter);
  for (const button of sortButtons) {
    button.addEventListener("click", () => {
      state.sortedBy.push(button.textContent);
      remember();
    });
  }
  // A link within the page starts a new entry of the history.
  addEventListener("hashchange", remember);
}
