@import gossipkit.grading.core.engine.Fingerprint
@import gossipkit.grading.instructor.mutation.InstructorPage
@import java.util.List

@param InstructorPage page
!{var report = page.report();}
!{var reference = report.matrix().reference();}

@template.layout(page = page.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${reference.header().kit()} · instructor's report · ${report.seedText()} · fingerprint ${Fingerprint.of(report.lab())} · <a href="${page.index()}">all labs</a></p>
<h1>How good the checks are: ${report.lab().id()}</h1>
@template.piece.course()
<p class="soft">${report.lab().title()}</p>
</header>
<main class="stack">
<section class="card stack" id="scores">
<h2>Scores</h2>
@template.instructor.headline(reports = List.of(report))
<dl class="facts">
<dt>written mutants</dt><dd>${report.score().toString()} killed</dd>
<dt>PIT on the reference</dt><dd>${report.pit().reference().text()}</dd>
<dt>PIT on the variants</dt><dd>${report.pit().variantsText()}</dd>
<dt>the reference</dt><dd>${reference.score().toString()} of ${reference.maxScore()} points@if(reference.bonusMax() > 0), bonus ${reference.bonus().toString()} of ${reference.bonusMax()}@endif</dd>
<dt>rules without a check</dt><dd>${report.unguardedText()}</dd>
</dl>
<p><a href="mutation-report.html">All mutants in the source code</a> of the reference and the variants, with the checks that kill them</p>
</section>
@if(report.suggested().isPresent())
@template.instructor.suggested(suggested = report.suggested().get(), lab = report.lab())
@endif
@template.instructor.survivors(page = page)
<section class="card stack" id="first-failures">
<h2>First failures</h2>
<p>The first failure that a learner would read names the mutant's rule: ${report.matrix().firstFailures().toString()}.</p>
@for(var result : report.matrix().misleading())
<p><a class="mono" href="${page.link(result)}">${result.mutant().id()}</a> ${result.firstFailureText()}</p>
@endfor
<p>A changed line is among the five suspicious lines: ${report.matrix().suspects().toString()}.</p>
</section>
<section class="card stack" id="changes">
<h2>Since the last report</h2>
@if(report.changes().isEmpty())
<p>This is the first report in its folder.</p>
@elseif(report.changes().get().isEmpty())
<p>Nothing has changed.</p>
@else
<ul>
@for(String change : report.changes().get())
<li>${change}</li>
@endfor
</ul>
@endif
</section>
@template.instructor.matrix(page = page)
@if(report.pit().hasExclusions())
<section class="card stack" id="exclusions">
<h2>Exclusions</h2>
<p>An exclusion says why no check kills a mutant. The kit refuses "equivalent" if it has seen a different answer, and "unspecified" if the quotation is not in the instructions. It cannot check the reasoning.</p>
<dl class="facts">
@template.instructor.kinds()
</dl>
@template.instructor.mutations(report = report, open = false)
</section>
@endif
</main>
<footer class="page-foot"><p>A written mutant is killed when a check fails on it with every seed. Beside this page: report.md, mutants.json, mutation-report.html and mutation-report.json.</p></footer>
`)
