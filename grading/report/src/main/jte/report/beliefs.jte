@import gossipkit.grading.core.diagram.BeliefChart
@import gossipkit.grading.core.diagram.Diagram

@param BeliefChart chart
@param Diagram diagram

<figure class="beliefs">
<figcaption class="soft">What each member believed@if(!chart.topic().isEmpty()) about <strong class="quoted">${chart.topic()}</strong>@endif, from left to right</figcaption>
<div class="lanes">
@for(var lane : chart.lanes())
<span class="quoted">${lane.member()}</span><div class="lane">
@for(var span : lane.spans())
<span class="belief${span.belief()}" style="left: ${chart.percent(span.from())}%" title="from ${diagram.time(span.from())}">${BeliefChart.sign(span.belief())}</span>
@endfor
@for(var fault : chart.faults())
@if(fault.member().isEmpty() || fault.member().equals(lane.member()))
<i style="left: ${chart.percent(fault.at())}%"></i>
@endif
@endfor
</div>
@endfor
<span></span><p class="ends"><span class="soft">${diagram.time(chart.start())}</span><strong>found broken at ${diagram.time(chart.end())}</strong></p>
</div>
<ul class="plain key">
@for(int belief = 0; belief < chart.legend().size(); belief++)
<li><b class="belief${belief}">${BeliefChart.sign(belief)}</b> <span class="quoted">${chart.legend().get(belief)}</span></li>
@endfor
<li class="soft"><b class="belief-2">#</b> crashed <b class="belief-1">&nbsp;</b> something else, or not known</li>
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
