@import gossipkit.grading.core.engine.Fingerprint
@import gossipkit.grading.instructor.classroom.ClassPage

@param ClassPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${page.report().setting().kit()} · ${page.report().setting().seedText()}</p>
<h1>Class report</h1>
</header>
<main class="stack">
@if(!page.report().attention().isEmpty())
@template.classreport.attention(page = page)
@endif
@template.classreport.scores(page = page)
@template.classreport.shared(page = page)
@template.classreport.items(page = page)
@if(page.report().bonusTried() > 0)
@template.classreport.bonus(page = page)
@endif
@template.classreport.rules(page = page)
@template.classreport.mutants(page = page)
@template.classreport.alike(alike = page.report().alike())
@template.classreport.submissions(page = page)
</main>
<footer class="page-foot">
<p>Fingerprint of the checks: ${Fingerprint.of(page.report().setting().lab())}</p>
<p>Isolation: ${page.report().setting().isolation()}. The same numbers are in class.json, class.md and the CSV files beside this page.</p>
</footer>
`)
