<div class="side">
<section class="card" aria-labelledby="view-title">
<h2 id="view-title">The whole cluster</h2>
<div id="view" class="scrolled" role="group" aria-labelledby="view-title" tabindex="0"></div>
</section>
<section class="card" aria-labelledby="marks-title">
<h2 id="marks-title">Go to</h2>
<ol class="plain jumps scrolled" id="jumps"></ol>
</section>
<section class="card" aria-labelledby="now-title">
<h2 id="now-title">What happens</h2>
<div class="scrolled" role="group" aria-labelledby="now-title" tabindex="0"><ul class="plain said" id="now" aria-live="polite"></ul></div>
</section>
</div>
