@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="shared">
<h2 id="shared">Shared mistakes</h2>
@if(page.report().shared().isEmpty())
<p class="soft">None: no submission shares the mistake that another report shows first.</p>
@else
<p class="soft">Each group breaks the same clause of a rule, makes the same classic mistake, or has the same wrong result in a check: the same answer, or the same type of exception. Time-outs and broken guarantees are grouped only by their check. Write one comment for a group, and all of them find it in their reports.</p>
<ol class="shared">
@for(var one : page.report().shared())
<li>@template.piece.fold(id = "shared-" + one.id().replace(' ', '-'), open = one == page.report().shared().get(0) || !one.comment().isEmpty(), summary = @`<span><strong>${one.title()}</strong> <span class="mono soft">${one.id()}</span></span>`, content = @`
<div class="example stack">
<p class="quoted said">${one.message()}</p>
<p class="soft quoted">${page.names(one.submissions())}</p>
<label>Your comment<textarea rows="2" data-check="${one.id()}">${one.comment()}</textarea></label>
</div>
`)</li>
@endfor
</ol>
<p><a id="save-comments" href="#shared" download="comments.csv">Save comments.csv</a>, then run the same batch with <code>--comments comments.csv</code>. Nothing is graded again.</p>
@endif
</section>
