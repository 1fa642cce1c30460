// The list of steps opens at its end, where the run has failed.
for (const log of document.querySelectorAll(".log")) {
  const failing = log.querySelector(".failing");
  if (failing) log.scrollTop = failing.offsetTop - log.clientHeight * 0.7;
}
