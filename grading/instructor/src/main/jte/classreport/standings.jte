@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.ItemStanding
@import java.util.List

@param ClassPage page
@param List<ItemStanding> standings
@param String label

<div class="scroll" tabindex="0" role="group" aria-label="${label}">
<table>
<thead><tr><th scope="col">Task</th><th scope="col" class="wide">Success</th><th scope="col" class="right">Mean</th><th scope="col" class="right">All points</th><th scope="col" class="right">No points</th></tr></thead>
<tbody>
@for(var item : standings)
<tr data-item="${item.item().id()}">
<th scope="row">${item.item().id()}</th>
<td>@template.piece.bar(part = item.tenths(), whole = item.tenthsMax(), tone = page.tone(item))</td>
<td class="number right"><span class="mean">${item.mean().toString()}</span> <span class="soft">of ${item.item().points()}</span></td>
<td class="number right"><span class="full">${item.full()}</span> <span class="share soft">${ClassPage.percent(item.full(), item.graded())}</span></td>
<td class="number right"><span class="zero">${item.zero()}</span> <span class="share soft">${ClassPage.percent(item.zero(), item.graded())}</span></td>
</tr>
@endfor
</tbody>
</table>
</div>
