@import gossipkit.grading.core.engine.Fingerprint
@import gossipkit.grading.instructor.cohort.ClassPage

@param ClassPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${page.report().setting().kit()} · ${page.report().setting().seedText()}</p>
<h1>Cohort report: lab ${page.report().setting().lab().id()}</h1>
@template.piece.course(terms = page.report().setting().lab().terms())
<nav><a href="#learners">Learners</a> <a href="#notices">Notices (${page.report().marks().notices().size()})</a> <a href="#scores">Scores</a> <a href="#shared">Shared mistakes</a> <a href="#items">Tasks</a> <a href="#rules">Rules</a> <a href="#mutants">Mutants</a> <a href="#alike">Similar sources</a> <a href="#files">Files</a></nav>
</header>
<main class="stack">
@template.classreport.marks(marks = page.report().marks())
@template.classreport.learners(table = page.table())
@template.classreport.notices(marks = page.report().marks(), links = page.links())
@template.classreport.scores(page = page)
@template.classreport.shared(page = page)
@template.classreport.items(page = page)
@if(page.report().bonusTried() > 0)
@template.classreport.bonus(page = page)
@endif
@template.classreport.rules(page = page)
@template.classreport.mutants(page = page)
@template.classreport.alike(page = page)
@template.classreport.files(upload = page.report().marks().upload(), ofCode = true)
</main>
<footer class="page-foot">
<p>Fingerprint of the checks: ${Fingerprint.of(page.report().setting().lab())}</p>
<p>Isolation: ${page.report().setting().isolation()}.</p>
</footer>
`)
