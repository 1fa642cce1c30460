@import gossipkit.grading.core.result.CheckReport
@import gossipkit.grading.core.result.ItemReport

@param ItemReport item
@param CheckReport check

<section class="card stack first" aria-labelledby="first">
<h2 id="first">What broke first</h2>
<p><span class="soft">${item.item().id()}:</span> <a href="#${check.id()}">${check.inWords()}</a></p>
@template.report.parts(message = check.message())
</section>
