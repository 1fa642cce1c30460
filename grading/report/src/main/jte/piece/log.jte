@import gossipkit.grading.report.html.ReplayPage

@param ReplayPage replay

<section class="card stack steps" aria-labelledby="steps">
<h2 id="steps">Steps</h2>
@if(replay.log().isEmpty())
<p>${replay.check().passed() ? "There is no single run to show: every run of this check passed." : "No step was recorded before the failure."}</p>
@else
!{var log = replay.log().get();}
@if(log.leftOut() > 0)
<p class="soft">The run is long: ${log.leftOut()} earlier steps are left out.</p>
@endif
<div class="log" tabindex="0" role="region" aria-label="The steps of the run"><table>
<thead><tr><th scope="col">${log.unit()}</th><th scope="col">member</th><th scope="col">step</th></tr></thead>
<tbody>
@for(var line : log.lines())
!{boolean failing = line.marked();}
<tr class="${failing ? "failing" : line.printed() ? "printed" : ""}"><td>${line.at()}</td><td class="quoted">${line.member()}</td><td><span class="quoted">${line.text()}</span>@if(failing) <span class="badge bad">the check fails here</span>@endif</td></tr>
@endfor
</tbody>
</table></div>
@endif
</section>
