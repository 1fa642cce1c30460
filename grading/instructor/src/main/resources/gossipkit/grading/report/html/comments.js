
// A field starts with the comment that the reports have. What is typed over it is a draft, which the browser stores.
{
  const section = document.getElementById("comments");
  const save = document.getElementById("save");
  // All pages on a disk may share one storage.
  const prefix = `gossipkit comment ${location.pathname} ${section.dataset.lab} `;
  const fields = () => [...section.querySelectorAll("textarea")];
  const fieldOf = (check) => fields().find((field) => field.dataset.check === check);

  // The stored drafts, by check.
  const drafts = () =>
    Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => [key.slice(prefix.length), localStorage.getItem(key)]);

  const showStatus = (field) => {
    const label = field.parentElement;
    if (!label.nextElementSibling?.matches(".draft")) label.insertAdjacentHTML("afterend", '<p class="draft quoted"></p>');
    const earlier = field.defaultValue && ` They have: ${field.defaultValue}`;
    const isChanged = field.value.trim() !== field.defaultValue.trim();
    label.nextElementSibling.textContent = isChanged ? `This change is not in the reports yet.${earlier}` : "";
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
      field.value = draft;
      showStatus(field);
      for (let at = field.closest("details"); at; at = at.parentElement.closest("details")) at.open = true;
    }
  };

  const dropFinishedDrafts = () => {
    for (const [check, draft] of drafts()) {
      const inReports = fieldOf(check)?.defaultValue ?? "";
      if (draft.trim() === inReports.trim()) localStorage.removeItem(prefix + check);
    }
  };

  // The link saves all comments, old and new, as the file that kit batch --comments reads.
  document.getElementById("save-comments").addEventListener("click", (event) => {
    const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
    const lines = fields()
      .filter((field) => field.value.trim())
      .map((field) => `${quoted(field.dataset.check)},${quoted(field.value)}\r\n`);
    event.target.href = "data:text/csv;charset=utf-8," + encodeURIComponent("check,comment\r\n" + lines.join(""));
  });
  section.addEventListener("input", (event) => {
    showStatus(event.target);
    localStorage.setItem(prefix + event.target.dataset.check, event.target.value);
  });
  // The page may be open in another tab too.
  addEventListener("storage", showDrafts);
  dropFinishedDrafts();
  showDrafts();
}
