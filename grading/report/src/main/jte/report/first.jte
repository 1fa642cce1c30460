@import gossipkit.grading.core.result.FailureGroup

@param FailureGroup group

<section class="card stack first" aria-labelledby="first">
<h2 id="first">What broke first</h2>
<p><span class="soft">${group.item().item().id()}:</span> <a href="#${group.first().id()}">${group.first().inWords()}</a></p>
@template.piece.failure(check = group.first())
@if(group.repeatsInWords().isPresent())
<p class="soft">${group.repeatsInWords().get()}.</p>
@endif
</section>
