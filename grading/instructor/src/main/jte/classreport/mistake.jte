@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.SharedMistake

@param ClassPage page
@param SharedMistake one
@param boolean open

<li>@template.piece.fold(id = "shared-" + one.id().replace(' ', '-'), open = open, summary = @`<span><strong>${one.title()}</strong> <span class="mono soft">${one.id()}</span></span>`, content = @`
<div class="example stack">
<p class="quoted said">${one.message()}</p>
<p>@template.classreport.names(page = page, submissions = one.submissions())</p>
<label>Your comment<textarea rows="2" autocomplete="off" data-check="${one.id()}">${one.comment()}</textarea></label>
</div>
`)</li>
