@import gossipkit.grading.report.html.Share
@import gossipkit.grading.report.html.Tone

@param long part
@param long whole
@param Tone tone

<%-- The number stands beside it, in words: this is for the eye only. --%>
<span class="bar ${tone.css()}" aria-hidden="true"><span style="width: ${Share.percent(part, whole)}%"></span></span>
