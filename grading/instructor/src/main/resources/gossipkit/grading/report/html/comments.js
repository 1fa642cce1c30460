
// A field starts with the comment that the reports have. What is typed over it is a draft, which the browser stores.
{
  const section = document.getElementById("comments");
  const save = document.getElementById("save");
  const cohort = section.dataset.cohort.split(" ");
  // All pages on a disk may share one storage.
  const prefix = `gossipkit comment ${location.pathname} ${section.dataset.lab} `;
  const fields = () => [...section.querySelectorAll("textarea")];
  const fieldOf = (check) => fields().find((field) => field.dataset.check === check);
  const isChanged = (field) => field.value.trim() !== field.defaultValue.trim();

  // The stored drafts, by check. A folder may get another cohort later, which has other submissions.
  const drafts = () =>
    Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => [key.slice(prefix.length), JSON.parse(localStorage.getItem(key))])
      .filter(([, draft]) => 2 * draft.cohort.filter((hash) => cohort.includes(hash)).length >= draft.cohort.length);

  // A draft that is in a saved file has savedOver: the comment that the reports had at that time.
  const store = (field, savedOver) =>
    localStorage.setItem(prefix + field.dataset.check, JSON.stringify({ text: field.value, cohort, savedOver }));

  const showStatus = (field) => {
    const label = field.parentElement;
    if (!label.nextElementSibling?.matches(".draft")) label.insertAdjacentHTML("afterend", '<p class="draft quoted"></p>');
    const earlier = field.defaultValue && ` They have: ${field.defaultValue}`;
    label.nextElementSibling.textContent = isChanged(field) ? `This change is not in the reports yet.${earlier}` : "";
  };

  // A later batch may no longer list the group that a draft was typed for.
  const addField = (check) => {
    save.insertAdjacentHTML("beforebegin", '<div class="shared"><label><textarea rows="2" autocomplete="off"></textarea></label></div>');
    const field = save.previousElementSibling.querySelector("textarea");
    field.before(`Your comment on ${check}, which this page no longer lists`);
    field.dataset.check = check;
    save.hidden = false;
    return field;
  };

  const showDrafts = () => {
    for (const [check, draft] of drafts()) {
      const field = fieldOf(check) ?? addField(check);
      field.value = draft.text;
      showStatus(field);
      for (let at = field.closest("details"); at; at = at.parentElement.closest("details")) at.open = true;
    }
  };

  const dropFinishedDrafts = () => {
    for (const [check, { text, savedOver }] of drafts()) {
      const inReports = fieldOf(check)?.defaultValue ?? "";
      const isReplacedByBatch = savedOver !== undefined && savedOver !== inReports;
      if (isReplacedByBatch || text.trim() === inReports.trim()) localStorage.removeItem(prefix + check);
    }
  };

  // The link saves all comments, old and new, as the file that kit batch --comments reads.
  document.getElementById("save-comments").addEventListener("click", (event) => {
    const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
    const lines = fields()
      .filter((field) => field.value.trim())
      .map((field) => `${quoted(field.dataset.check)},${quoted(field.value)}\r\n`);
    event.target.href = "data:text/csv;charset=utf-8," + encodeURIComponent("check,comment\r\n" + lines.join(""));
    fields().filter(isChanged).forEach((field) => store(field, field.defaultValue));
  });
  section.addEventListener("input", (event) => {
    showStatus(event.target);
    store(event.target);
  });
  // The page may be open in another tab too.
  addEventListener("storage", showDrafts);
  dropFinishedDrafts();
  showDrafts();
}
