@import gossipkit.grading.mutation.report.InstructorReport
@import gossipkit.grading.mutation.report.Reruns
@import java.util.List

@param InstructorReport report

!{var pit = report.pit();}
!{var reference = report.matrix().reference();}
<section class="card" id="scores" aria-label="Scores">
<div class="meters">
<div>
<h2>Written mutants killed</h2>
@if(report.score().of() == 0 && report.matrix().errors().isEmpty())
<span class="badge">none written</span>
@else
@template.mutation.score(score = report.score(), origins = report.provenance().mutants())
@if(report.matrix().markingNote().isPresent())
<p class="soft">${report.matrix().markingNote().get()}</p>
@endif
@endif
@if(report.matrix().misfitNote().isPresent())
<p class="soft">${report.matrix().misfitNote().get()}</p>
@endif
<p class="soft">The reference has ${reference.score().toString()} of ${reference.maxScore()} points@if(reference.bonusMax() > 0), bonus ${reference.bonus().toString()} of ${reference.bonusMax()}@endif.</p>
</div>
<div>
<h2>PIT on the reference</h2>
@template.mutation.outcome(outcome = pit.reference())
@if(pit.reference().results().isEmpty())
<p class="soft">PIT generates more mutants. To run it, add <code>--with-pit</code>.</p>
@endif
</div>
<div>
<h2>PIT on the variants</h2>
@template.mutation.variants(pit = pit)
</div>
</div>
<div class="notes soft">
<p>${String.join(" ", InstructorReport.headline(List.of(report)))}
@if(!pit.problems().isEmpty())
<a class="badge bad" href="#survivors">problems with exclusions: ${pit.problems().size()}</a>
@endif
@if(!pit.unmutated().isEmpty())
<a class="badge warn" href="#unmutated">methods without a mutant: ${pit.unmutated().size()}</a>
@endif
@if(!report.unguarded().isEmpty())
<a class="badge warn" href="#first-failures">rules without a check: ${report.unguarded().size()}</a>
@endif
</p>
@for(var rerun : Reruns.inFiles(report))
<p>${rerun.purpose()}: <code>${rerun.command()}</code></p>
@endfor
</div>
</section>
