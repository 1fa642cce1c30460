@import gossipkit.grading.instructor.classroom.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="attention">
<h2 id="attention">Look at these first: ${page.report().attention().size()} without a grade</h2>
<dl class="attention">
@for(var one : page.report().attention())
<div><dt class="quoted">${one.name()}</dt><dd class="quoted">${one.reason()}</dd></div>
@endfor
</dl>
</section>
