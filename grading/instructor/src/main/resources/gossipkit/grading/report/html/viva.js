// The link saves what is chosen as the file that kit viva --answers reads.
function collectAnswers() {
  const chosen = [...document.querySelectorAll(".question")]
    .map((question) => [...question.querySelectorAll(":checked")].map((choice) => choice.value));
  const lines = chosen.map((letters, index) => `answer ${index + 1}: ${letters.join(" ")}\n`);
  const text = `viva: ${document.getElementById("code").textContent}\n${lines.join("")}`;
  const complete = chosen.filter((letters) => letters.length === 2).length;
  document.getElementById("save").href = "data:text/plain;charset=utf-8," + encodeURIComponent(text);
  document.getElementById("answered").textContent = `${complete} of ${chosen.length} questions are answered.`;
}
addEventListener("change", collectAnswers);
addEventListener("pageshow", collectAnswers);
