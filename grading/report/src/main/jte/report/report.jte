@import gossipkit.grading.core.engine.Fingerprint
@import gossipkit.grading.report.text.FilesText
@import gossipkit.grading.report.html.ReportPage

@param ReportPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<p class="eyebrow">Gossip Kit ${page.report().header().kit()} · lab ${page.report().lab().id()} · ${page.report().header().seedText()}</p>
<h1><span class="quoted">${page.name()}</span></h1>
@if(!page.name().equals(page.report().subject()))
<p class="soft">Submission: <span class="quoted">${page.report().subject()}</span></p>
@endif
@template.piece.course(terms = page.report().lab().terms())
</header>
<main class="stack">
@if(!page.feedback().all().isEmpty())
<section class="card stack feedback" aria-labelledby="feedback">
<h2 id="feedback">From your instructor</h2>
@if(page.feedback().mark().isPresent())
<p class="quoted final">${page.feedback().mark().get()}</p>
@endif
@if(!page.feedback().afterMark().isEmpty())
<ul>
@for(var paragraph : page.feedback().afterMark())
<li class="quoted">${paragraph}</li>
@endfor
</ul>
@endif
@for(var comment : page.feedback().comments())
<p class="quoted comment">${comment}</p>
@endfor
</section>
@endif
<div class="answer">
@template.report.score(page = page)
@if(page.report().diagnosis().firstFailure().isPresent())
@template.report.first(group = page.report().diagnosis().firstFailure().get(), page = page)
@endif
@if(page.report().diagnosis().leadingGuarantee().isPresent())
@template.report.guarantees(page = page)
@endif
@if(!page.todos().isEmpty())
@template.report.todos(todos = page.todos())
@endif
</div>
@if(page.isGraded())
<section class="card" aria-labelledby="items">
<h2 id="items">Tasks</h2>
<ol class="items">
@for(var item : page.items())
<li>@template.report.item(view = item)</li>
@endfor
</ol>
</section>
@if(!page.report().guarantees().isEmpty() && page.report().diagnosis().leadingGuarantee().isEmpty())
@template.report.guarantees(page = page)
@endif
@template.report.bonus(page = page)
@endif
!{var files = FilesText.worthTelling(page.report().files(), page.report().lab());}
@if(files.isPresent())
@template.report.files(files = files.get())
@endif
@if(!page.report().diagnosis().printedElsewhere().isBlank())
<section class="card stack" aria-labelledby="printed">
<h2 id="printed">Your program printed</h2>
<pre class="wrapped quoted">${page.report().diagnosis().printedElsewhere()}</pre>
</section>
@endif
</main>
<footer class="page-foot">
<p>Isolation: ${page.report().header().isolation().mode()} - ${page.report().header().isolation().note()}</p>
<p>Fingerprint of the checks: ${Fingerprint.of(page.report().lab())}</p>
@if(page.furtherHints().isPresent())
<p>${page.furtherHints().get()}</p>
@endif
</footer>
`)
