@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

<section class="card stack" aria-labelledby="mutants">
<h2 id="mutants">${CohortPhrases.MUTANTS}</h2>
@if(page.report().withoutMutants().isPresent())
<p class="soft">Not compared: ${page.report().withoutMutants().get()}.</p>
@elseif(page.report().mutants().isEmpty())
<p class="soft">No submission fails the same, or nearly the same, checks as a written mutant.</p>
@else
<p class="soft">${CohortPhrases.MUTANTS_NOTE}</p>
<div class="scroll" tabindex="0" role="group" aria-label="Table of mutants">
<table>
<thead><tr><th scope="col">Mutant</th><th scope="col">Its mistake</th><th scope="col" class="right">Exactly</th><th scope="col" class="right">Nearly</th></tr></thead>
<tbody>
@for(var one : page.report().mutants())
<tr data-mutant="${one.id()}"><th scope="row">${one.id()}</th><td>${one.title()}</td><td class="number right"><span class="exact">${one.exact()}</span> <span class="soft">of ${page.report().graded()}</span></td><td class="number right near">${one.near()}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
</section>
