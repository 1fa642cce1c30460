@import gossipkit.grading.cluster.metrics.FalseAlarms
@import gossipkit.grading.cluster.output.SimulationText
@import java.util.List

@param List<FalseAlarms.Raised> alarms

<section class="card alarms" aria-labelledby="alarms-title">
<h2 id="alarms-title">False suspicions and deaths</h2>
<p class="soft">Each was raised by a member's own probe or timer, about a member that was running.</p>
<ol class="plain scrolled" id="alarms">
@for(var alarm : alarms)
<li><button type="button" data-at="${alarm.atMillis()}" data-member="${alarm.who()}"><span class="number">${SimulationText.seconds(alarm.atMillis())}</span> ${alarm.text()}</button></li>
@endfor
</ol>
</section>
