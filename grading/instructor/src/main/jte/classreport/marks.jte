@import gossipkit.grading.gradebook.export.MarkSheet
@import gossipkit.grading.instructor.cohort.Spread

@param MarkSheet marks

@if(!marks.points().isEmpty())
<section class="card stack" aria-labelledby="marks">
<h2 id="marks">Final marks</h2>
<p class="soft">A final mark is what a learner gets, after lateness, caps and adjustments. Learners without a mark are left out.</p>
<dl class="figures">
<div><dt>learners with a mark</dt><dd class="number" id="mark-count">${marks.points().size()}</dd></div>
@template.classreport.spread(spread = Spread.of(marks.points()).orElseThrow(), of = "mark", idPrefix = "mark-")
</dl>
</section>
@endif
