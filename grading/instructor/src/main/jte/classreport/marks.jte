@import gossipkit.grading.gradebook.export.MarkSheet
@import gossipkit.grading.instructor.cohort.MarkDistribution

@param MarkSheet marks
!{var distribution = MarkDistribution.of(marks);}

@if(distribution.marks().count() > 0)
<section class="card distribution" aria-labelledby="marks">
<div class="stack">
<h2 id="marks">Final marks, ${marks.scale().outOf()}</h2>
<dl class="figures minor">
<div><dt>marks</dt><dd class="number" id="mark-count">${distribution.marks().count()}</dd></div>
@template.classreport.spread(spread = distribution.spread(), idPrefix = "mark-")
</dl>
<p class="soft file">After lateness, limits and adjustments. A column counts the marks from its number up to the next: <span class="swatch passed"></span> passed, <span class="swatch"></span> not passed.</p>
</div>
@template.classreport.histogram(scores = distribution.marks(), from = distribution::from, idPrefix = "mark-")
</section>
@endif
