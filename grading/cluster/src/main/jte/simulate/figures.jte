@import gossipkit.grading.cluster.output.Statistic
@import gossipkit.grading.cluster.output.StatisticGroup
@import java.util.List

@param List<StatisticGroup> groups

<section class="card stack figures" aria-labelledby="figures">
<h2 id="figures">Figures of the whole run</h2>
<div class="groups">
@for(var group : groups)
<table>
<thead><tr><th scope="col"><h3>${group.title()}</h3></th><th scope="col" class="number">run</th>@if(group.hasTheory())<th scope="col">theory</th>@endif</tr></thead>
<tbody>
@for(var statistic : group.statistics())
<tr><th scope="row" class="quoted${statistic.isDetail() ? " detail" : ""}">${statistic.title().strip()}</th><td class="number">${statistic.measuredText()}</td>@if(group.hasTheory())<td class="soft">${statistic.expectedText()}</td>@endif</tr>
@endfor
</tbody>
</table>
@endfor
</div>
<p class="soft">${Statistic.NOT_YET_NOTE} ${Statistic.SKIPPED_NOTE} The wait for all to agree or know also ends at the next crash, leave, restart or heal.</p>
</section>
