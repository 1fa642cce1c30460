@import gossipkit.grading.instructor.cohort.LearnerTable
@import gossipkit.grading.instructor.cohort.RowFilter

@param LearnerTable table
!{var marks = table.marks(); var unused = table.unused();}

<section class="card stack" aria-labelledby="learners">
<div class="filter">
<h2 id="learners">${marks.learners()}</h2>
<label>Search <input type="search" id="filter-name" autocomplete="off" placeholder="name, id or address"></label>
<p class="soft" id="filter-count" role="status"></p>
</div>
<div class="choices" role="radiogroup" aria-label="Rows to show">
@for(var choice : table.choices())
<label class="${choice.tone().css()}"><input type="radio" name="filter" autocomplete="off" value="${choice.key()}" checked="${choice == RowFilter.ALL}"><strong class="number">${table.count(choice)}</strong> ${choice.label()}</label>
@endfor
</div>
@for(var one : marks.notices())
@if(one.who().isEmpty())
<p class="of-cohort"><strong>For the whole cohort:</strong> <span class="quoted">${one.notice().line()}</span></p>
@endif
@endfor
<div class="scroll" tabindex="0" role="group" aria-label="Table of learners">
<table class="sortable learners">
<thead><tr>
<th scope="col" aria-sort="ascending"><button type="button">Learner</button></th>
<th scope="col" class="right"><button type="button">Mark${marks.scale().isPassFail() ? "" : " " + marks.scale().outOf()}</button></th>
<th scope="col"><button type="button">Result</button></th>
<th scope="col" class="right"><button type="button">Late days</button></th>
@for(var figure : table.figures())
<th scope="col" class="right"><button type="button">${figure}</button></th>
@endfor
<th scope="col" class="reason"><button type="button">Reason</button></th>
</tr></thead>
<tbody>
@for(var row : marks.rows())
@template.classreport.learner(table = table, row = row)
@endfor
</tbody>
</table>
</div>
@if(!unused.isEmpty())
@template.piece.fold(id = "unused", summary = @`<h3>Submissions that do not count, since their authors have another (${unused.size()})</h3>`, content = @`
@for(var work : unused)
@template.classreport.work(work = work, isNamed = true)
@endfor
`)
@endif
</section>
