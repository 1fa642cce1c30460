@import gossipkit.grading.mutation.report.MutationPhrases
@import gossipkit.grading.mutation.report.EarlyPage

@param EarlyPage page

@template.layout(page = page.page(), content = @`
<header class="page-head">
<h1>${MutationPhrases.TITLE}</h1>
@template.piece.course()
</header>
<main class="stack">
<p><span class="badge warn">incomplete</span> ${EarlyPage.NOTICE}</p>
@for(var lab : page.findings().entrySet())
<section class="card stack">
<h2>${lab.getKey().id()}</h2>
<ul>
@for(String line : lab.getValue())
<li>${line}</li>
@endfor
</ul>
</section>
@endfor
</main>
`)
