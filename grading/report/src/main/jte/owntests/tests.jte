@import gossipkit.grading.core.base.Verdict
@import gossipkit.grading.report.owntests.OwnTestsFiles
@import gossipkit.grading.report.owntests.OwnTestsText
@import gossipkit.grading.report.html.Tone

@param OwnTestsFiles model
!{var report = model.report(); boolean graded = report.verdict() == Verdict.GRADED;}

@template.layout(page = model.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${report.kit()} · lab ${report.lab().id()} · seed ${report.seed()}</p>
<h1 class="quoted">Own tests: ${model.name()}</h1>
@template.piece.course(terms = report.lab().terms())
</header>
<main class="stack">
<section class="card stack" aria-labelledby="result">
@if(model.headline().isPresent())
<p class="quoted final">${model.headline().get()}</p>
@endif
@if(graded)
<h2 id="result">@if(report.lacksMutants())No score@else${report.score().toString()} of 100 points@endif</h2>
<p>A mutant is a solution with one deliberate bug. A test kills it by failing on it, and must pass on every correct solution.
Your tests kill ${report.killed()} of ${report.mutants().size()} mutants.</p>
@for(String sentence : OwnTestsText.advice(report))
<p>${sentence}</p>
@endfor
@else
<h2 id="result">Not graded</h2>
@for(String line : report.reason().orElse("").lines().toList())
<p class="quoted">${line}</p>
@endfor
@endif
@for(String line : model.account().lines().skip(model.headline().stream().count()).toList())
<p class="quoted">${line.strip()}</p>
@endfor
</section>
@if(!report.results().leftOut().isEmpty())
<section class="card stack" aria-labelledby="left-out">
<h2 id="left-out">Not graded</h2>
<ul>
@for(var one : report.results().leftOut())
<li class="quoted"><strong>${one.title()}</strong>: ${one.reason()}</li>
@endfor
</ul>
</section>
@endif
@if(graded)
<section class="card stack" aria-labelledby="tests">
<h2 id="tests">Tests</h2>
<div class="scroll" tabindex="0" role="group" aria-label="Table of tests">
<table>
<thead><tr><th scope="col">Test</th><th scope="col" class="right">Mutants killed</th></tr></thead>
<tbody>
@for(var test : report.tests())
<tr>
<th scope="row" class="quoted">${test.name()}
@for(String note : OwnTestsText.notes(test))
<p class="soft">${note}</p>
@endfor
</th>
<td class="number right">
@if(test.fault().isPresent())
@template.piece.badge(text = "scores nothing", tone = Tone.BAD)
@else
${test.kills().size()}
@endif
</td>
</tr>
@endfor
</tbody>
</table>
</div>
</section>
<section class="card stack" aria-labelledby="rules">
@if(report.lab().isTestsOnly())
<h2 id="rules">Mutants</h2>
<ul>
@for(var score : report.mutants())
<li class="quoted">${score.label()}: ${score.isKilled() ? "killed by " : ""}${OwnTestsText.fate(score)}</li>
@endfor
</ul>
@else
<h2 id="rules">Rules and their mutants</h2>
@endif
@for(var rule : report.rules())
<h3>${rule.rule().id()}
@template.piece.badge(
    text = rule.isTouched() || !report.knowsAllAnswers() ? rule.killed() + " of " + rule.mutants().size() + " killed" : "no test touches it",
    tone = rule.killed() == rule.mutants().size() ? Tone.GOOD : rule.isTouched() ? Tone.WARN : Tone.BAD)
</h3>
<p>${rule.rule().sentence()}</p>
<ul>
@for(var score : rule.mutants())
<li class="quoted">${score.mutant().id()} <span class="soft">(${score.points().toString()} points)</span>:
${score.isKilled() ? "killed by " : ""}${OwnTestsText.fate(score)}</li>
@endfor
</ul>
@endfor
</section>
@endif
</main>
<footer class="page-foot">
@if(graded)
<p>Points: ${OwnTestsText.points(report)}.</p>
@endif
<p>The same results are in tests.txt and tests.json beside this page.</p>
</footer>
`)
