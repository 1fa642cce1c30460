@import gossipkit.grading.report.html.Page

@param Page page

@template.layout(page = page, content = @`
<header class="page-head">
<p class="eyebrow">The cluster, as this member sees it</p>
<h1><span class="quoted">${page.title()}</span> <span class="badge" id="health" role="status">connecting</span></h1>
@template.piece.course()
<p class="soft" id="summary"></p>
</header>
<main class="stack">
<section class="card">
<table class="members">
<caption class="hidden">Members</caption>
<thead><tr><th scope="col">member</th><th scope="col">state</th><th scope="col">incarnation</th><th scope="col">address</th><th scope="col">tags</th><th scope="col">since</th></tr></thead>
<tbody id="members"></tbody>
</table>
</section>
<section class="card">
<h2>What happened</h2>
<ol class="events" id="events"></ol>
<p class="soft" id="quiet">Nothing since this page was opened.</p>
</section>
<section class="soft">
<p>The <strong>leader</strong> is the member with the first name of all that are ALIVE here. While the network is split, each side has a leader of its own: use it for work that may be done twice, and for nothing else.</p>
<p>For programs: <a href="/health">health</a>, <a href="/health/membership">members</a>, <a href="/health/metrics">numbers</a>, <a href="/metrics">numbers for Prometheus</a>.</p>
</section>
</main>
`)
