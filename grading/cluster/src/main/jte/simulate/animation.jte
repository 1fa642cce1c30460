@import gossipkit.grading.cluster.output.AnimationPage

@param AnimationPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<h1><span class="quoted">${page.title()}</span></h1>
@if(page.failure().isPresent())
<p class="ended-early quoted" id="failure" role="alert">${page.failure().get()}</p>
@endif
@template.piece.course()
@if(page.replay().isPresent())
@template.piece.verdict(replay = page.replay().get())
@endif
</header>
<main class="film" data-opens-at-end="${page.hasFailed()}">
@template.simulate.stage()
@template.simulate.axis(informed = page.animation().picture().informed())
@if(!page.crashes().isEmpty())
@template.simulate.crashes(crashes = page.crashes())
@endif
@template.simulate.side()
@if(page.replay().isPresent())
@template.piece.log(replay = page.replay().get())
@endif
@if(!page.falseAlarms().isEmpty())
@template.simulate.alarms(alarms = page.falseAlarms())
@endif
@if(!page.figures().isEmpty())
@template.simulate.figures(groups = page.figures())
@endif
@template.simulate.about(notes = page.notes(), about = page.animation().picture().about())
</main>
<script type="application/json" id="run">$unsafe{page.animation().json()}</script>
`)
