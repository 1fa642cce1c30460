@import gossipkit.grading.report.html.Tone

@param String text
@param Tone tone

<span class="badge ${tone.css()}">${text}</span>
