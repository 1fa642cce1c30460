@import gossipkit.grading.core.diagram.BeliefChart

@param BeliefChart chart
@param String unit

<figure class="beliefs">
<figcaption class="soft">What each member believed@if(!chart.topic().isEmpty()) about <strong class="quoted">${chart.topic()}</strong>@endif, from left to right</figcaption>
<div class="lanes">
@if(!chart.faults().isEmpty())
<span class="soft">faults</span><div class="lane faults" aria-hidden="true">
@for(int number = 1; number <= chart.faults().size(); number++)
<b style="left: ${chart.percent(chart.faults().get(number - 1).at())}%">${number}</b>
@endfor
</div>
@endif
@for(var lane : chart.lanes())
<span class="quoted">${lane.member()}</span><div class="lane">
@for(var span : lane.spans())
<span class="belief${span.belief()}" style="left: ${chart.percent(span.from())}%" title="from ${BeliefChart.time(span.from(), unit)}">${BeliefChart.sign(span.belief())}</span>
@endfor
@for(var fault : chart.faults())
@if(fault.member().isEmpty() || fault.member().equals(lane.member()))
<i style="left: ${chart.percent(fault.at())}%"></i>
@endif
@endfor
</div>
@endfor
<span></span><p class="ends"><span class="soft">${BeliefChart.time(chart.start(), unit)}</span><strong>found broken at ${BeliefChart.time(chart.end(), unit)}</strong></p>
</div>
<ul class="plain key">
@for(int belief = 0; belief < chart.legend().size(); belief++)
<li><b class="belief${belief}">${BeliefChart.sign(belief)}</b> <span class="quoted">${chart.legend().get(belief)}</span></li>
@endfor
<li class="soft"><b class="belief-2">#</b> crashed <b class="belief-1">&nbsp;</b> something else, or not known</li>
</ul>
@if(!chart.faults().isEmpty())
<ol aria-label="Faults">
@for(var fault : chart.faults())
<li>${BeliefChart.time(fault.at(), unit)}: <span class="quoted">${fault.member()}</span> <span class="quoted">${fault.text()}</span></li>
@endfor
</ol>
@endif
@if(!chart.leftOut().isEmpty())
<p class="soft">Not drawn (${String.join(", ", chart.leftOut())})</p>
@endif
</figure>
