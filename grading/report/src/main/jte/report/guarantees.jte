@import gossipkit.grading.core.result.GuaranteeReport
@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.text.GuaranteesText
@import java.util.Comparator

@param ReportPage page

<section class="card stack first" aria-labelledby="guarantees">
<h2 id="guarantees">Guarantees</h2>
<p class="soft">All ${GuaranteesText.demand(page.report().lab())}.</p>
!{var guarantees = GuaranteeReport.of(page.report());}
!{var failed = page.report().diagnosis().guaranteeFailures();}
!{var holding = guarantees.stream().filter(guarantee -> guarantee.state() == GuaranteeReport.State.HOLDS).toList();}
@for(var guarantee : guarantees.stream().filter(one -> !holding.contains(one)).sorted(Comparator.comparing(one -> !failed.contains(one.check()))).toList())
@template.report.guarantee(page = page, guarantee = guarantee)
@if(failed.contains(guarantee.check()))
@template.report.guaranteeFailure(page = page, check = guarantee.check())
@endif
@for(var run : guarantee.brokenFurtherRuns())
<p>It is ${GuaranteesText.brokenWith(page.report().lab(), run)}.</p>
@template.report.guaranteeFailure(page = page, check = run)
@endfor
@endfor
@if(!holding.isEmpty())
@template.piece.fold(id = "guarantees-that-hold", summary = @`${holding.size()} of ${guarantees.size()} ${holding.size() == 1 ? "holds" : "hold"}`, content = @`
@for(var guarantee : holding)
@template.report.guarantee(page = page, guarantee = guarantee)
@endfor
`)
@endif
@if(GuaranteesText.legend(guarantees).isPresent())
<p class="soft">${GuaranteesText.legend(guarantees).get()}.</p>
@endif
</section>
