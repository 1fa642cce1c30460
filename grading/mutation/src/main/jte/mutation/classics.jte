@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.mutation.report.InstructorPage
@import gossipkit.grading.mutation.ResultOrigin
@import gossipkit.grading.report.html.Tone

@param InstructorPage page

<section class="card" id="classics">
<div class="row"><h2>Classic mutants</h2><p class="soft">Each is the reference with one classic mistake. @if(page.report().classics().get(0).finalMark().isPresent())Points, verdicts and marks are those of your course. @endifVerdicts and runs: ${ResultOrigin.describe(page.report().provenance().classicRuns())}.</p></div>
<div class="classic headings eyebrow" aria-hidden="true"><span>mutant, and what it changes</span><span>points</span><span>verdict</span><span>killed by: Java method and check</span></div>
@for(var classic : page.report().classics())
!{var verdict = classic.verdict();}
@template.piece.fold(id = "classic-" + classic.id(), summary = @`
<span class="classic">
<span><strong>${classic.id()}</strong><small>${classic.result().mutant().title()}</small></span>
<span class="number"><strong>${classic.points().toString()}</strong><small>of ${page.report().matrix().reference().maxScore()}</small></span>
<span>@template.piece.badge(text = verdict.word(), tone = verdict.reason().isPresent() ? Tone.BAD : Tone.WARN)<small>${verdict.reason().orElse("")}</small>@if(classic.finalMark().isPresent())<small><strong>final mark ${classic.finalMark().get().toString()}</strong></small>@endif</span>
<span class="killer"><code>${verdict.killer().map(killer -> killer.method()).orElse("")}</code><small>${classic.killerText()}</small></span>
<span class="cue">${verdict.killer().isPresent() ? "smallest run" : "the change"}</span>
</span>
`, content = @`
<div class="stack">
@if(verdict.killer().isPresent())
!{var check = verdict.killer().get().check();}
<h3>The smallest failing run that this check found</h3>
@template.piece.failure(check = check, run = @`
@if(check.diagram().isPresent())
@template.piece.drawing(drawing = new Drawing(check.diagram().get()), name = check.inWords())
@endif
`)
@if(page.replay(classic).isPresent())
@template.piece.command(line = page.replay(classic).get())
@endif
<p>The mutant fails ${classic.otherKillersText()} in <a href="#matrix">the matrix</a>.</p>
@endif
<h3>The change</h3>
<p>${classic.result().mutant().wrong()}</p>
@template.mutation.diff(report = page.report(), id = classic.id())
</div>
`)
@endfor
</section>
