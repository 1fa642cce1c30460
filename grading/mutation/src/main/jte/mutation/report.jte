@import gossipkit.grading.mutation.report.MatrixText
@import gossipkit.grading.mutation.report.MutationPhrases
@import gossipkit.grading.core.engine.Fingerprint
@import gossipkit.grading.mutation.report.InstructorPage

@param InstructorPage page
!{var report = page.report();}
!{var reference = report.matrix().reference();}

@template.layout(page = page.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${reference.header().kit()} · instructor's report · ${report.seedText()} · fingerprint ${Fingerprint.of(report.lab())} · <a href="${page.index()}">all labs</a></p>
<div class="row"><h1>${MutationPhrases.TITLE}: ${report.lab().id()}</h1><p class="soft">${report.lab().title()}</p></div>
@template.piece.course()
</header>
<main class="stack">
@for(String error : report.matrix().errors())
<p class="card error"><strong>${error}</strong></p>
@endfor
@if(!report.matrix().hasScore())
@for(var check : reference.allFailures())
<section class="card stack">
<h2>${check.id()}</h2>
@template.piece.failure(check = check, run = @``)
</section>
@endfor
@else
@if(report.suggested().isPresent())
@template.mutation.suggested(suggested = report.suggested().get(), lab = report.lab())
@endif
@template.mutation.scores(report = report)
@if(!report.classics().isEmpty())
@template.mutation.classics(page = page)
@endif
@template.mutation.tasks(page = page)
@template.mutation.survivors(page = page)
@template.mutation.matrix(page = page)
@template.mutation.changes(page = page)
@if(!report.lab().rules().isEmpty())
@template.mutation.rules(page = page)
@endif
<section class="card">
@template.piece.fold(id = "changes", summary = @`<h2>Since the last report: ${report.changesText()}</h2>`, content = @`
<div class="stack">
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
</div>
`)
</section>
@if(report.pit().hasExclusions())
<section class="card">
@template.piece.fold(id = "exclusions", summary = @`<h2>Exclusions</h2>`, content = @`
<div class="stack">
<p>An exclusion says why no check kills a mutant. The kit refuses "equivalent" if it has seen a different answer, and "unspecified" if the quotation is not in the instructions. It cannot check the reasoning.</p>
<dl class="facts">
@template.mutation.kinds()
</dl>
@template.mutation.mutations(report = report, open = false)
</div>
`)
</section>
@endif
<section class="card">
@template.piece.fold(id = "first-failures", summary = @`<h2>Diagnostics</h2>`, content = @`
<div class="stack">
<dl class="facts">
<dt>rules without a check</dt><dd>${report.unguardedText()}</dd>
@for(var origin : report.origins().entrySet())
<dt>${origin.getKey()}</dt><dd>${origin.getValue()}</dd>
@endfor
</dl>
@if(report.matrix().wholeLab().isPresent())
<p>The figures below are those of the whole lab's reports, without your course's marking.</p>
@endif
<p>The ${MatrixText.NAMES_RULE}: ${report.matrix().firstFailures().toString()}.</p>
@for(var result : report.matrix().misleading())
<p><a class="mono" href="${page.link(result)}">${result.mutant().id()}</a> ${result.firstFailureText()}</p>
@endfor
<p>A ${MutationPhrases.FINDS_LINE}: ${report.matrix().suspects().toString()}.</p>
@if(report.provenance().diagnosticsNote(report.lab()).isPresent())
<p>${report.provenance().diagnosticsNote(report.lab()).get()}</p>
@endif
</div>
`)
</section>
<section class="card">
@template.piece.fold(id = "legend", summary = @`<h2>Legend</h2>`, content = @`
<div class="stack">
<dl class="facts">
<dt>written mutant</dt><dd>This is ${MutationPhrases.MUTANT}. It is killed when, with every seed, a check fails on it or stops it at a limit. If your course lets a check fail at no cost, a mutant is killed only if it loses points or the pass, and is left out if it concerns only dropped tasks.</dd>
<dt>PIT</dt><dd>A tool that makes small automatic changes of the reference, and of the variants, which are other correct solutions.</dd>
<dt>points and verdict</dt><dd>What a learner with that bug gets. With several seeds, the points are the best, and the verdict is that of the first seed. If the course changes the marking, both are the course's with the first seed. The final mark is for work that is on time, with full points in the mark's other parts.</dd>
<dt>record and cache</dt><dd>Results of earlier runs of the same code and checks. The record is in the lab's <span class="mono">mutants/failures</span>. The cache is on the machine that wrote this report.</dd>
<dt>the matrix</dt><dd>■ the check fails on the mutant; <span class="alone">◆</span> no other check does. Press a name to sort by it; press it again to reverse the order. A mutant leads to its change. The verdict says whether a learner with that bug passes. If your course lets a check fail at no cost, the checks are those of your course, and only a failure that costs something is marked. A guarantee is marked only where nothing else is.</dd>
</dl>
</div>
`)
</section>
@endif
</main>
<footer class="page-foot"><p>Beside this page: report.md, mutants.json, mutation-report.html and mutation-report.json.</p></footer>
`)
