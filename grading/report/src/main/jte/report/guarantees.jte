@import gossipkit.grading.core.result.GuaranteeReport
@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.text.GuaranteesText

@param ReportPage page

<section class="card stack first" aria-labelledby="guarantees">
<h2 id="guarantees">Guarantees</h2>
<p class="soft">All must hold for a pass${GuaranteesText.scope(page.report().lab())}.</p>
!{var guarantees = GuaranteeReport.of(page.report());}
!{var failed = page.report().diagnosis().guaranteeFailures();}
@for(var guarantee : guarantees)
<p>@template.piece.badge(text = GuaranteesText.word(guarantee), tone = page.tone(guarantee)) <strong>${guarantee.sentence()}</strong><span class="soft">${GuaranteesText.remark(guarantee)}</span></p>
@if(failed.contains(guarantee.check()))
@template.report.guaranteeFailure(page = page, check = guarantee.check())
@endif
@for(var run : guarantee.brokenLater())
<p>It is ${GuaranteesText.brokenWith(run)}.</p>
@template.report.guaranteeFailure(page = page, check = run.check())
@endfor
@endfor
@if(GuaranteesText.legend(guarantees).isPresent())
<p class="soft">${GuaranteesText.legend(guarantees).get()}.</p>
@endif
</section>
