@import gossipkit.grading.mutation.report.MatrixText
@import gossipkit.grading.mutation.report.MutationPhrases
@import gossipkit.grading.mutation.report.CoursePage
@import gossipkit.grading.mutation.report.InstructorReport

@param CoursePage page

!{var first = page.reports().get(0);}
@template.layout(page = page.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${first.matrix().reference().header().kit()} · instructor's report · ${first.seedText()}</p>
<h1>${MutationPhrases.TITLE}</h1>
@template.piece.course()
</header>
<main class="stack">
<section class="card stack" id="labs">
<h2>Labs</h2>
@template.mutation.headline(reports = page.reports())
<div class="scroll" tabindex="0" role="region" aria-label="Table of labs">
<table class="labs">
<thead><tr>
<th scope="col">lab</th>
<th scope="col">written mutants killed</th>
<th scope="col">PIT on the reference</th>
<th scope="col">PIT on the variants</th>
<th scope="col">open survivors</th>
<th scope="col">rules without a check</th>
<th scope="col">since the last report</th>
<th scope="col">${MatrixText.NAMES_RULE}</th>
<th scope="col">${MutationPhrases.FINDS_LINE}</th>
</tr></thead>
<tbody>
@for(InstructorReport report : page.reports())
!{String link = report.lab().id() + "/report.html";}
<tr>
<th scope="row"><a href="${link}">${report.lab().id()}</a></th>
@if(report.matrix().hasScore())
<td>@template.mutation.score(score = report.score(), origins = report.provenance().mutants())@if(report.matrix().markingNote().isPresent())<p class="soft">${report.matrix().markingNote().get()}</p>@endif</td>
<td>@template.mutation.outcome(outcome = report.pit().reference())</td>
<td>@template.mutation.variants(pit = report.pit())</td>
<td><a href="${link}#survivors">${report.openSurvivorsText()}</a></td>
<td>${report.unguardedText()}</td>
<td><a href="${link}#changes">${report.changesText()}</a></td>
<td><a href="${link}#first-failures">${report.matrix().firstFailures().toString()}</a></td>
<td><a href="${link}#first-failures">${report.matrix().suspects().toString()}</a></td>
@else
<td colspan="8"><span class="badge bad">no score</span> because ${MutationPhrases.FAILING_REFERENCE}</td>
@endif
</tr>
@endfor
</tbody>
</table>
</div>
<p>Each lab's page has the commands that run its recorded and cached results again.</p>
@if(page.reports().stream().anyMatch(InstructorReport::lacksPit))
<p>Some of PIT's results are missing, or stale: ${MutationPhrases.STALE}. To run it, add <code>--with-pit</code> to <code>kit report</code>.</p>
@endif
</section>
<section class="card">
@template.piece.fold(id = "legend", summary = @`<h2>What the columns mean</h2>`, content = @`
<div class="stack">
<dl class="facts">
<dt>written mutants</dt><dd>Bugs that an author wrote, as diffs against the reference. One is killed when a check fails on it, and that costs something in your course.</dd>
<dt>PIT on the reference</dt><dd>Small automatic changes of the reference: killed / all. If the checks were tuned on these mutants, the score overstates what they catch.</dd>
<dt>PIT on the variants</dt><dd>The same for other correct implementations. A variant that the checks were not tuned on gives the better estimate.</dd>
<dt>excluded</dt><dd>Survivors with a written reason why no check should kill them. <code>--min-score</code> judges the score without them.</dd>
@template.mutation.kinds()
<dt>open survivors</dt><dd>Mutants that are not killed, and that have no valid exclusion.</dd>
<dt>${MatrixText.NAMES_RULE}</dt><dd>Written mutants whose report, without the guarantees, begins with the rule that they break. For the others, a learner would start looking in the wrong place.</dd>
<dt>${MutationPhrases.FINDS_LINE}</dt><dd>Written mutants for which one of the five suspicious lines in a learner's report is a line that the mutant changes.</dd>
</dl>
</div>
`)
</section>
</main>
<footer class="page-foot"><p>Beside this page: report.md for the summary of a job, and a folder for each lab.</p></footer>
`)
