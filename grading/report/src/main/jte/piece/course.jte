@import gossipkit.grading.core.lab.CourseTerms

@param CourseTerms terms = gossipkit.grading.core.lab.Labs.settings().terms()

@if(terms.heading().isPresent())
<p class="soft quoted">${terms.heading().get()}</p>
@endif
@if(terms.noteOnDroppedChecks().isPresent())
<p class="soft quoted">${terms.noteOnDroppedChecks().get()}</p>
@endif
