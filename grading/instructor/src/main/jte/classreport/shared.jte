@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page
!{var shared = page.report().shared(); var others = page.report().otherChecks();}

<section class="card stack" aria-labelledby="shared" id="comments" data-lab="${page.report().setting().lab().id()}" data-anonymous="${String.valueOf(page.report().setting().anonymous())}">
<h2 id="shared">Shared mistakes</h2>
@if(shared.isEmpty())
<p class="soft">None: no submission shares the mistake that another report shows first.</p>
@else
<p class="soft">Each group breaks the same clause of a rule, makes the same classic mistake, or has the same wrong result in a check: the same answer, or the same type of exception. Time-outs and broken guarantees are grouped only by their check. Write one comment for a group, and all of them find it in their reports.</p>
<ol class="shared">
@for(var one : shared)
@template.classreport.mistake(page = page, one = one, open = one == shared.get(0) || !one.comment().isEmpty())
@endfor
</ol>
@endif
@if(!others.isEmpty())
@template.piece.fold(id = "other-checks", summary = @`<h3>Other checks that several fail (${others.size()})</h3>`, content = @`
<p class="soft">A comment on a check goes to everybody who is named under it.</p>
<ol class="shared">
@for(var one : others)
@template.classreport.mistake(page = page, one = one, open = false)
@endfor
</ol>
`)
@endif
</section>
<p id="save" class="card"><a id="save-comments" href="#shared" download="comments.csv">Save comments.csv</a>, then run the same batch with <code>--comments comments.csv</code>. Nothing is graded again. Until then, this browser keeps what you type.@if(page.report().setting().anonymous()) This page is anonymous, so the file has no comments on single submissions.@endif</p>
