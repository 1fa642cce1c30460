@import gossipkit.grading.instructor.cohort.ClassPage
@import gossipkit.grading.instructor.cohort.ClassReport.Row

@param ClassPage page
@param Row row
@param boolean withBonus
!{var entry = row.entry(); String name = page.name(entry.name());}

<tr>
<th scope="row" class="quoted">
@template.classreport.name(name = name, link = ClassPage.link(entry).orElse(null))
@if(!name.equals(entry.name()))
<p class="soft file">${entry.name()}</p>
@endif
</th>
<td class="number right" data-value="${ClassPage.tenths(entry)}">${entry.scoreText()}</td>
@template.classreport.mark(marks = page.report().marks(), submission = entry.name())
@if(withBonus)
<td class="number right bonus" data-value="${ClassPage.bonusTenths(entry)}">${entry.bonusText()}</td>
@endif
<td>@template.piece.badge(text = page.result(entry), tone = page.tone(entry))
@if(entry.reason().isPresent())
<p class="soft quoted">${entry.reason().get()}</p>
@elseif(entry.isStarter())
<p class="soft">untouched starter</p>
@endif
</td>
<td class="number" data-value="${entry.isGraded() ? entry.failed().size() : -1}">
@if(!entry.failed().isEmpty())
<details><summary>${entry.failed().size()}</summary><ul class="names">
@for(var check : entry.failed())
<li>${check}</li>
@endfor
</ul></details>
@elseif(entry.isGraded())
0
@endif
</td>
@if(page.report().withoutMutants().isEmpty())
<td>
@for(var mutant : row.likeness().exact())
<span class="like">${mutant}</span>
@endfor
@for(var near : row.likeness().near())
<span class="like soft">nearly ${near.toString()}</span>
@endfor
</td>
@endif
<td class="number right" data-value="${entry.millis().orElse(-1)}">${ClassPage.seconds(entry)}</td>
</tr>
