@import gossipkit.grading.instructor.classroom.Gradebook.Problem
@import java.util.List

@param String id
@param String title
@param List<Problem> all

@if(!all.isEmpty())
<section class="card stack" aria-labelledby="${id}">
<h2 id="${id}">${title} (${all.size()})</h2>
<dl class="attention">
@for(var one : all)
<div><dt class="quoted">${one.name()}</dt><dd class="quoted">${one.reason()}</dd></div>
@endfor
</dl>
</section>
@endif
