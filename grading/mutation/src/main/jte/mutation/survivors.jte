@import gossipkit.grading.mutation.report.MutationPhrases
@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.mutation.report.InstructorPage
@import gossipkit.grading.mutation.MutantResult
@import gossipkit.grading.mutation.Survivor
@import gossipkit.grading.mutation.UnmutatedMethod

@param InstructorPage page

!{var pit = page.report().pit();}
!{String written = page.report().matrix().errors().isEmpty() ? "written mutant" : "written mutant that compiles";}
<section class="card stack" id="survivors">
<h2>Survivors</h2>
@if(page.report().openSurvivors() > 0)
<p><span class="badge bad">${page.report().openSurvivors()} open</span> These fail no check that costs anything, and have no valid exclusion. A witness is a run in which a mutant of PIT answers differently from its original.</p>
@elseif(pit.isComplete())
<p><span class="badge good">none open</span> Every ${written} is killed${page.report().matrix().markingNote().isPresent() ? " or left out" : ""}. Each mutant of PIT is killed, or has an exclusion.</p>
@else
<p><span class="badge good">none known</span> Every ${written} is killed${page.report().matrix().markingNote().isPresent() ? " or left out" : ""}.</p>
@endif
@if(pit.hasExclusions())
<p><a href="#exclusions">The survivors with an exclusion</a> are at the end of this page.</p>
@endif
@for(var problem : pit.problems())
<p><strong>${problem.toString()}</strong></p>
@endfor
@if(pit.variantsPending())
<p><span class="badge warn">PIT: not finished on the variants</span> Load this page again when the command has ended.</p>
@elseif(!pit.isComplete())
<p>
@if(pit.isStale())
<span class="badge warn">PIT: stale</span> Those results are not shown, because ${MutationPhrases.STALE}.
@else
<span class="badge warn">PIT: not run${pit.reference().results().isPresent() ? " on the variants" : ""}</span>
@endif
PIT is a tool that generates more mutants. To see which of them survive, add <code>--with-pit</code>. In a checkout, you can also run <code>mvn -Pmutation verify</code> first.</p>
@endif
@for(MutantResult result : page.report().survivors())
<p><a class="mono" href="${page.link(result)}">${result.mutant().id()}</a> ${result.mutant().title()} @template.piece.badge(text = result.status().name(), tone = Tone.BAD)@if(!result.failsAtNoCost().isEmpty()) <span class="soft">${Survivor.failsAtNoCost(result.failsAtNoCost())}</span>@endif</p>
@endfor
@if(pit.openSurvivors() > 0)
<p><strong>If a mutant of PIT breaks a rule,</strong> ${Survivor.remedy(page.report().lab())}
<strong>If no check can kill it,</strong> add its exclusion to the file that is named with it. Below that line, indented by four spaces, write <code>equivalent:</code>, <code>unspecified:</code> or <code>not tested:</code>, and the reason.</p>
<p class="soft">PIT changes bytecode, so a replaced condition or result is still evaluated. Where the changed line is not certain, you see PIT's own words, in which a condition may be negated.</p>
@endif
@template.mutation.mutations(report = page.report(), open = true)
@if(!pit.unmutated().isEmpty())
<p id="unmutated">${UnmutatedMethod.HEADING}</p>
<ul>
@for(UnmutatedMethod method : pit.unmutated())
<li><span class="mono">${method.method()}</span>, line ${method.line()}: ${method.reason()}</li>
@endfor
</ul>
@endif
</section>
