
// A field starts with the comment that the reports have. What is typed over it is a draft, which the browser stores.
{
  const section = document.getElementById("comments");
  // All pages on a disk may share one storage.
  const prefix = `gossipkit comment ${location.pathname} ${section.dataset.lab} `;
  const fields = () => [...document.querySelectorAll("textarea[data-check]")];
  // A team's submission has a field in the row of each member.
  const fieldsOf = (check) => fields().filter((field) => field.dataset.check === check);
  // The kit drops spaces and invisible characters at both ends of a cell.
  const trimmed = (text) => text.replace(/^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu, "");
  // An earlier page in this folder may have had names.
  const mayShow = (check) => section.dataset.anonymous !== "true" || !check.startsWith("submission: ");

  // The stored drafts, by check.
  const drafts = () =>
    Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => [key.slice(prefix.length), localStorage.getItem(key)])
      .filter(([check]) => mayShow(check));

  const showStatus = (field) => {
    const label = field.parentElement;
    if (!label.nextElementSibling?.matches(".draft")) label.insertAdjacentHTML("afterend", '<p class="draft quoted"></p>');
    const earlier = field.defaultValue && ` They have: ${field.defaultValue}`;
    const isChanged = trimmed(field.value) !== trimmed(field.defaultValue);
    label.nextElementSibling.textContent = isChanged ? `This change is not in the reports yet.${earlier}` : "";
  };

  // A later batch may no longer list the group or the submission that a draft was typed for.
  const addField = (check) => {
    section.insertAdjacentHTML("beforeend", '<div><label class="comment"><textarea rows="2" autocomplete="off"></textarea></label></div>');
    const field = section.lastElementChild.querySelector("textarea");
    field.before(`Your comment on ${check}, which this page no longer lists`);
    field.dataset.check = check;
    return field;
  };

  const show = (check, text) => {
    for (const field of fieldsOf(check)) {
      // Setting the value would move the cursor of the field that is being typed in.
      if (field.value !== text) field.value = text;
      showStatus(field);
    }
  };

  const showDrafts = () => {
    for (const [check, draft] of drafts()) {
      if (fieldsOf(check).length === 0) addField(check);
      show(check, draft);
      for (const field of fieldsOf(check)) {
        for (let at = field.closest("details"); at; at = at.parentElement.closest("details")) at.open = true;
      }
    }
  };

  const dropFinishedDrafts = () => {
    for (const [check, draft] of drafts()) {
      const inReports = fieldsOf(check)[0]?.defaultValue ?? "";
      if (trimmed(draft) === trimmed(inReports)) localStorage.removeItem(prefix + check);
    }
  };

  // The link saves all comments, old and new, as the file that kit batch --comments reads.
  document.getElementById("save-comments").addEventListener("click", (event) => {
    const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
    // After a space, which the kit drops, no spreadsheet takes a comment for a formula.
    const asText = (comment) => comment.replace(/^(?=[-+=@])/, " ");
    const lines = [...new Map(fields().map((field) => [field.dataset.check, trimmed(field.value)]))]
      .filter(([, comment]) => comment)
      .map(([check, comment]) => `${quoted(check)},${quoted(asText(comment))}\r\n`);
    event.target.href = "data:text/csv;charset=utf-8," + encodeURIComponent("check,comment\r\n" + lines.join(""));
  });
  document.addEventListener("input", ({ target }) => {
    if (!target.dataset.check) return;
    show(target.dataset.check, target.value);
    localStorage.setItem(prefix + target.dataset.check, target.value);
  });
  // The page may be open in another tab too.
  addEventListener("storage", showDrafts);
  dropFinishedDrafts();
  showDrafts();
}
