@import gossipkit.grading.core.result.GuaranteeReport
@import gossipkit.grading.report.html.ReportPage
@import gossipkit.grading.report.text.GuaranteesText

@param ReportPage page
@param GuaranteeReport guarantee

<div class="guarantee">@template.piece.badge(text = GuaranteesText.word(guarantee), tone = page.tone(guarantee)) <strong>${guarantee.sentence()}</strong>
!{var rule = guarantee.brokenRule().flatMap(page.report().lab()::rule);}
@if(guarantee.state() == GuaranteeReport.State.AT_RISK && rule.isPresent())
<span class="soft">since</span> @template.piece.rule(rule = rule.get()) <span class="soft">is broken</span>
@else
<span class="soft">${GuaranteesText.remark(guarantee)}</span>
@endif
</div>
