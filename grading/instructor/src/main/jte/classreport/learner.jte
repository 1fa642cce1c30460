@import gossipkit.grading.gradebook.export.MarkRow
@import gossipkit.grading.instructor.cohort.LearnerTable
@import gossipkit.grading.instructor.cohort.RowFilter

@param LearnerTable table
@param MarkRow row
!{var result = RowFilter.resultOf(row); var mark = row.mark().orElse(null);}

<tr data-choices="${LearnerTable.choicesOf(row)}" data-search="${LearnerTable.searchText(row)}">
<th scope="row"><span class="quoted name">@template.classreport.name(name = row.name(), link = table.counted(row).flatMap(LearnerTable.Work::link).orElse(null))</span>
@if(table.subtitle(row).isPresent())
<p class="soft file quoted">${table.subtitle(row).get()}</p>
@endif
</th>
<td class="number right mark" data-value="${mark == null ? -1 : mark.points().tenths()}">@if(mark != null)<strong>${mark.text()}</strong>@if(!mark.written())<p class="soft file">not written</p>@endif@endif</td>
<td>@template.piece.badge(text = result.label(), tone = result.tone())</td>
<td class="number right late" data-value="${LearnerTable.lateOrder(row)}">${LearnerTable.lateDays(row)}</td>
@for(int column = 0; column < table.figures().size(); column++)
<td class="number right figure" data-value="${LearnerTable.sortValue(table.figure(row, column))}">${table.figure(row, column)}</td>
@endfor
<td class="reason"><p class="quoted remark">${table.reason(row)}</p>
@if(row.decision().isPresent())
<div class="decision"><p><strong>Needs a decision.</strong> ${row.decision().get().purpose()}</p>
@if(!row.decision().get().csv().isEmpty())
@template.piece.command(line = row.decision().get().csv(), label = "Lines for --adjust")
@endif
</div>
@endif
@for(var work : table.workOf(row))
@template.classreport.work(work = work, isNamed = table.counted(row).isEmpty())
@endfor
</td>
</tr>
