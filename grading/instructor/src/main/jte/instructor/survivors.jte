@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.instructor.mutation.InstructorPage
@import gossipkit.grading.instructor.mutation.PitMutation
@import gossipkit.grading.instructor.mutation.PitOutcome
@import gossipkit.grading.instructor.mutation.MutantResult

@param InstructorPage page

!{var pit = page.report().pit();}
<section class="card stack" id="survivors">
<h2>Survivors</h2>
@if(page.report().openSurvivors() > 0)
<p><span class="badge bad">${page.report().openSurvivors()} open</span> No check notices these, and there is no proof that they change no behaviour.</p>
@elseif(pit.isComplete())
<p><span class="badge good">none open</span> Every known mutant is killed. For each mutation that survived PIT, there is a proof that it changes no behaviour.</p>
@else
<p><span class="badge good">none known</span> Every known mutant is killed.</p>
@endif
@if(!pit.isComplete())
<p>
@if(pit.isStale())
<span class="badge warn">PIT: stale</span> The code or the checks have changed since PIT ran, so those results are not shown.
@else
<span class="badge warn">PIT: not run${pit.reference().results().isPresent() ? " on the variants" : ""}</span>
@endif
To see which mutations survive, add <code>--with-pit</code>, or run <code>mvn -Pmutation verify</code> and write this report again.</p>
@endif
@for(MutantResult result : page.report().survivors())
<p><a class="mono" href="${page.link(result)}">${result.mutant().id()}</a> ${result.mutant().title()} @template.piece.badge(text = result.status().name(), tone = Tone.BAD)</p>
@endfor
@for(PitOutcome outcome : pit.all())
@if(outcome.results().isPresent() && !outcome.results().get().survivors().isEmpty())
!{var results = outcome.results().get();}
!{int open = results.survivors().size() - results.proven();}
!{boolean isReference = outcome.equals(pit.reference());}
@template.piece.fold(id = isReference ? "survivors-pit" : "survivors-" + outcome.name().replace(' ', '-'), open = isReference && open > 0, summary = @`
<span>PIT on the ${outcome.name()}: ${open} open, ${results.proven()} proven equivalent; score ${outcome.text()}</span>
`, content = @`
@if(open > 0)
<p class="soft survivor">An open one needs a check, or a proof in ${isReference ? "solution/equivalent-mutations.txt" : "equivalent-mutations.txt in the variant's folder"}.</p>
@endif
@for(PitMutation mutation : results.survivors())
<div class="survivor">
<p><span class="mono">${mutation.method()}</span>, line ${mutation.line()}: ${mutation.description()}
@template.piece.badge(text = mutation.isOpen() ? "open" : "proven equivalent", tone = mutation.isOpen() ? Tone.BAD : Tone.PLAIN)</p>
<p class="line"><code>${mutation.source()}</code></p>
@if(mutation.isOpen())
<p class="soft">No proof. Its entry would be: <code>${mutation.key()}</code></p>
@else
<p class="soft">${mutation.proof().get()}</p>
@endif
</div>
@endfor
`)
@endif
@endfor
</section>
