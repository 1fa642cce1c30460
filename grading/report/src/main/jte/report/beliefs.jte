@import gossipkit.grading.core.diagram.BeliefChart
@import gossipkit.grading.core.diagram.Diagram
@import gossipkit.grading.report.html.VersionKey

@param BeliefChart chart
@param Diagram diagram

<figure class="beliefs">
<figcaption class="soft">What each member believed@if(!chart.topic().isEmpty()) about <strong class="quoted">${chart.topic()}</strong>@endif. Time runs from left to right.</figcaption>
<div class="lanes">
@for(var lane : chart.lanes())
<span class="quoted">${lane.member()}</span><div class="lane">
@for(int index = 0; index < lane.spans().size(); index++)
!{var span = lane.spans().get(index);}
<span class="${chart.css(span.belief())}" style="left: ${chart.percent(span.from())}%; right: ${chart.percentAfter(lane, index)}%" title="${chart.label(span.belief())}, from ${diagram.time(span.from())}"><span class="quoted">${chart.label(span.belief())}</span></span>
@endfor
@for(var fault : chart.faults())
@if(fault.member().isEmpty() || fault.member().equals(lane.member()))
<i style="left: ${chart.percent(fault.at())}%"></i>
@endif
@endfor
</div><b class="last ${chart.css(lane.lastBelief())}"><span class="quoted">${chart.label(lane.lastBelief())}</span></b>
@endfor
<span></span><p class="ends"><span class="soft">${diagram.time(chart.start())}</span><strong>found broken at ${diagram.time(chart.end())}</strong></p><span class="soft">at the end</span>
</div>
<ul class="plain key ${chart.states().isEmpty() ? "" : "row"}">
@if(chart.states().isEmpty())
@for(int belief = 0; belief < chart.legend().size(); belief++)
<li><b class="${chart.css(belief)}">${chart.label(belief)}</b> <span class="quoted">${chart.legend().get(belief)}</span></li>
@endfor
@else
@for(int state = 0; state < chart.states().size(); state++)
@if(chart.shows("state" + state))
<li><b class="state${state}">&nbsp;</b> ${chart.states().get(state)}</li>
@endif
@endfor
@endif
@if(chart.shows("unheard"))
<li><b class="unheard">&nbsp;</b> not in its view</li>
@endif
@if(chart.shows(chart.css(BeliefChart.Span.DOWN)))
<li><b class="${chart.css(BeliefChart.Span.DOWN)}">&nbsp;</b> this member itself has crashed</li>
@endif
@if(chart.shows(chart.css(BeliefChart.Span.OTHER)))
<li><b class="${chart.css(BeliefChart.Span.OTHER)}">?</b> something else, or not recorded</li>
@endif
!{var version = VersionKey.of(chart.legend());}
@if(version.isPresent())
<li><span class="mono">${"@0"}</span> ${version.get().meaning()}</li>
@endif
</ul>
@if(!chart.faults().isEmpty())
<p class="eyebrow">Faults, at the dotted lines</p>
<ol>
@for(var fault : chart.faults())
<li>${diagram.time(fault.at())}: <span class="quoted">${fault.member()}</span> <span class="quoted">${fault.text()}</span></li>
@endfor
</ol>
@endif
@if(!chart.leftOut().isEmpty())
<p class="soft">Not drawn (${String.join(", ", chart.leftOut())})</p>
@endif
</figure>
