@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.AlikeSources
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page
!{var alike = page.report().alike();}

<section class="card stack" aria-labelledby="alike">
<h2 id="alike">Similar sources</h2>
<p class="soft">${CohortPhrases.NO_PROOF} Each in a group is at least ${AlikeSources.PERCENT_MIN} % the same as another one in it, or as the reference, a variant or an earlier submission.</p>
<p class="soft">${page.report().similarity().scope()}</p>
@if(alike.isEmpty())
<p>None.</p>
@else
<ul class="alike">
@for(var group : alike)
<li><span class="number percent">${group.degree()}</span><ul class="names">
@for(var name : group.known())
<li class="quoted"><strong>like ${name}</strong></li>
@endfor
@for(var name : group.submissions())
<li class="quoted">@template.classreport.name(name = page.name(name), link = page.links().get(name))</li>
@endfor
</ul></li>
@endfor
</ul>
@endif
</section>
