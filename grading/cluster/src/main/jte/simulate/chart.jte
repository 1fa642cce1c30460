@import gossipkit.grading.cluster.experiment.Chart

@param Chart chart

<div class="chart">
<h3>${chart.title()}</h3>
<div class="panels">
@for(var panel : chart.panels())
<figure>
<figcaption class="quoted">${panel.label()}</figcaption>
<svg viewBox="0 0 324 150" role="img" aria-label="${chart.title()}, for ${panel.label()}">
@for(var tick : chart.yTicks())
<line x1="${Chart.LEFT}" x2="${Chart.RIGHT}" y1="${tick.at()}" y2="${tick.at()}"/>
<text class="y" x="${Chart.LEFT - 6}" y="${tick.at()}">${tick.text()}</text>
@endfor
@for(var tick : chart.xTicks())
<text class="x" x="${tick.at()}" y="${Chart.BOTTOM + 14}">${tick.text()}</text>
@endfor
<text class="x" x="${(Chart.LEFT + Chart.RIGHT) / 2}" y="${Chart.BOTTOM + 28}">seconds</text>
@for(var seed : panel.seeds())
<polyline class="seed" points="${seed}"/>
@endfor
<polyline class="median" points="${panel.median()}"/>
</svg>
</figure>
@endfor
</div>
</div>
