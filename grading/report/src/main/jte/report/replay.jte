@import gossipkit.grading.core.diagram.Drawing
@import gossipkit.grading.report.html.ReplayPage

@param ReplayPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<h1><span class="quoted">${page.title()}</span></h1>
@template.piece.course()
</header>
<main class="stack replay">
@template.piece.verdict(replay = page)
@template.piece.log(replay = page)
@if(page.check().diagram().isPresent())
<section class="card stack" aria-labelledby="diagram">
<h2 id="diagram">Diagram</h2>
@template.piece.drawing(drawing = new Drawing(page.check().diagram().get()), name = page.check().inWords())
</section>
@endif
</main>
`)
