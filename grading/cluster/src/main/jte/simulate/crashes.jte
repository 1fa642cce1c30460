@import gossipkit.grading.cluster.metrics.Detection
@import gossipkit.grading.cluster.output.SimulationText
@import java.util.List
@import java.util.OptionalLong

@param List<Detection> crashes

<section class="card noticed" aria-labelledby="crashes-title">
<h2 id="crashes-title">Crashes</h2>
<div class="scrolled"><table class="crashes" id="crashes">
<thead><tr><th scope="col">member</th><th scope="col">crashed</th><th scope="col">first suspected</th><th scope="col">first declared dead</th><th scope="col">dead to all</th></tr></thead>
<tbody>
@for(var crash : crashes)
<tr><th scope="row">${crash.member()}</th>
@for(var moment : List.of(OptionalLong.of(crash.crashedAt()), crash.suspectedAt(), crash.declaredAt(), crash.knownAt()))
@if(moment.isPresent())
<td><button type="button" class="number" data-at="${moment.getAsLong()}" title="Go there: ${SimulationText.after(crash, moment)} from the crash">${SimulationText.seconds(moment.getAsLong())}</button></td>
@else
<td class="soft">${SimulationText.after(crash, moment)}</td>
@endif
@endfor
</tr>
@endfor
</tbody>
</table></div>
</section>
