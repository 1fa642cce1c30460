// The link saves all comments as the file that kit batch --comments reads.
document.getElementById("save-comments")?.addEventListener("click", (event) => {
  const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
  const lines = [...document.querySelectorAll("textarea[data-check]")]
    .filter((field) => field.value.trim())
    .map((field) => `${quoted(field.dataset.check)},${quoted(field.value)}\r\n`);
  event.target.href = "data:text/csv;charset=utf-8," + encodeURIComponent("check,comment\r\n" + lines.join(""));
});
