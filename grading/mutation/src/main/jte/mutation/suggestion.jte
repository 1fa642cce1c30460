@import gossipkit.grading.core.base.Legible
@import gossipkit.grading.mutation.SuggestedTests
@import gossipkit.grading.importer.suggest.Suggestion

@param SuggestedTests suggested
@param Suggestion test
@param String id
@param String title

<div class="suggestion stack" id="${id}">
<h3>${title}</h3>
@if(test.isDisputed())
<p><span class="badge warn">disputed</span> Note that ${SuggestedTests.DISPUTED} this test. The answer may be unspecified, or the reference may be wrong.@if(suggested.found().tests().contains(test)) The test is commented out in its file.@endif</p>
@endif
@if(!test.unusual().isEmpty())
<p><span class="badge warn">unusual input</span> Compared with your tests' inputs, it has ${String.join(" and ", test.unusual())}. Does the exercise allow that?</p>
@endif
<pre class="quoted" tabindex="0" role="group" aria-label="${title}"><code>${test.source()}</code></pre>
<table class="answers">
<thead><tr><th scope="col">Who</th><th scope="col">Answer</th></tr></thead>
<tbody>
<tr><th scope="row"><strong>the reference@if(!test.submissions().isEmpty()), and ${test.passingSubmissionCount()} of ${test.submissions().size()} submissions@endif</strong></th><td class="quoted mono">${Legible.line(test.expected())}</td></tr>
@for(var group : test.groups())
<tr><th scope="row">${group.names().size()} of ${test.submissions().size()} submissions: <span class="soft">${String.join(", ", group.names())}</span></th><td class="quoted mono">${group.answer()}</td></tr>
@endfor
@for(var killed : test.mutants().entrySet())
!{var mutation = suggested.survivors().get(killed.getKey());}
<tr><th scope="row">mutant in <span class="mono">${mutation.method()}</span>, line ${mutation.line()}: <span class="soft">${mutation.description()}</span></th><td class="quoted mono">${test.text(killed.getValue())}</td></tr>
@endfor
</tbody>
</table>
</div>
