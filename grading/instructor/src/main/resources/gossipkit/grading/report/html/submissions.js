
// The table of submissions has a filter. The browser's history keeps filter and order, so that Back and Reload restore them.
{
  const table = document.querySelector("table.submissions");
  const rows = [...table.tBodies[0].rows];
  const sortButtons = [...table.tHead.querySelectorAll("button")];
  const name = document.getElementById("filter-name");
  const result = document.getElementById("filter-result");
  const resultOf = (row) => row.querySelector(".badge").textContent;
  const withoutAccents = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
  const state = history.state ?? { name: "", result: "", sortedBy: [] };

  const remember = () => history.replaceState(Object.assign(state, { name: name.value, result: result.value }), "");
  const filter = () => {
    const words = withoutAccents(name.value).split(/\s+/);
    for (const row of rows) {
      const names = withoutAccents(row.cells[0].textContent);
      row.hidden = !words.every((word) => names.includes(word)) || !["", resultOf(row)].includes(result.value);
    }
    document.getElementById("filter-count").textContent = `${rows.filter((row) => !row.hidden).length} of ${rows.length} shown`;
    remember();
  };

  // A later batch may have left nobody with the chosen result. The filter then shows all.
  for (const text of [...new Set(rows.map(resultOf))].sort()) result.add(new Option(text, text, false, text === state.result));
  name.value = state.name;
  // Equal rows keep the order of earlier presses, so all presses are repeated.
  for (const title of state.sortedBy) sortButtons.find((button) => button.textContent === title)?.click();
  filter();

  name.addEventListener("input", filter);
  result.addEventListener("change", filter);
  for (const button of sortButtons) {
    button.addEventListener("click", () => {
      state.sortedBy.push(button.textContent);
      remember();
    });
  }
  // A link within the page starts a new entry of the history.
  addEventListener("hashchange", remember);
}
