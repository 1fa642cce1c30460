@import gossipkit.grading.cluster.metrics.Detection
@import gossipkit.grading.cluster.output.SimulationText
@import java.util.List

@param List<Detection> crashes

<section class="card noticed" aria-labelledby="crashes-title">
<h2 id="crashes-title">Crashes</h2>
<div class="scrolled"><table class="crashes" id="crashes">
<thead><tr><th scope="col">member</th><th scope="col">crashed</th>@for(var stage : Detection.Stage.values())<th scope="col">${stage.title()}</th>@endfor</tr></thead>
<tbody>
@for(var crash : crashes)
<tr><th scope="row">${crash.member()}</th>
<td><button type="button" class="number" data-at="${crash.crashedAt()}" title="Go there">${SimulationText.seconds(crash.crashedAt())}</button></td>
@for(var stage : Detection.Stage.values())
@if(stage.of(crash).isPresent())
<td><button type="button" class="number" data-at="${stage.of(crash).getAsLong()}" title="Go to ${SimulationText.seconds(stage.of(crash).getAsLong())}">${SimulationText.after(crash, stage)}</button></td>
@else
<td class="soft">${SimulationText.after(crash, stage)}</td>
@endif
@endfor
</tr>
@endfor
</tbody>
</table></div>
</section>
