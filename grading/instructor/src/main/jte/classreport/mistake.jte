@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.SharedMistake

@param ClassPage page
@param SharedMistake one
@param boolean open

<li>@template.piece.fold(id = "shared-" + one.id().replace(' ', '-'), open = open, summary = @`<span><strong class="quoted">${one.title()}</strong> <span class="soft extent">${one.extent()}</span></span>`, content = @`
<div class="example stack">
<p class="quoted said">${one.message()}</p>
<p>@template.classreport.names(page = page, submissions = one.submissions())</p>
@template.classreport.comment(field = page.report().comments().fieldOf(one.id()), label = "Your comment")
<p class="soft file">Its key in comments.csv: <span class="mono">${one.id()}</span></p>
</div>
`)</li>
