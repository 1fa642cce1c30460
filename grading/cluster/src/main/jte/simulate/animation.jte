@import gossipkit.grading.cluster.output.AnimationPage

@param AnimationPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<h1><span class="quoted">${page.title()}</span></h1>
</header>
<main class="film">
@template.simulate.stage()
@template.simulate.axis(informed = page.picture().informed())
@template.simulate.side()
@template.simulate.about(notes = page.notes(), about = page.picture().about())
</main>
<script type="application/json" id="run">$unsafe{page.data()}</script>
`)
