@import gossipkit.grading.mutation.report.InstructorPage
@import gossipkit.grading.mutation.report.TaskKills
@import gossipkit.grading.report.html.Tone

@param InstructorPage page

!{var tasks = page.tasks();}
!{var matrix = page.report().matrix();}
!{var pit = page.report().pit().reference().results();}
!{long matrixMax = tasks.stream().mapToLong(TaskKills::ofMatrix).reduce(1, Math::max);}
!{long pitMax = tasks.stream().mapToLong(TaskKills::ofPit).reduce(1, Math::max);}
<section class="card stack" id="tasks">
<h2>Kills by task</h2>
<table class="chart">
<thead><tr><th scope="col">task</th><th scope="col">of ${matrix.compiled().size()} ${matrix.kinds()}</th>@if(pit.isPresent())<th scope="col">of PIT's ${pit.get().score().of()} on the reference</th>@endif</tr></thead>
<tbody>
@for(TaskKills kills : tasks)
<tr>
<th scope="row"><span class="soft">${kills.task().task()}</span> ${kills.task().id()}</th>
<td><div><span class="number">${kills.ofMatrix()}</span>@template.piece.bar(part = kills.ofMatrix(), whole = matrixMax, tone = Tone.GOOD)</div></td>
@if(pit.isPresent())
<td><div><span class="number">${kills.ofPit()}</span>@template.piece.bar(part = kills.ofPit(), whole = pitMax, tone = Tone.PLAIN)</div></td>
@endif
</tr>
@endfor
</tbody>
</table>
<p class="soft">A mutant counts for each task that kills it.@if(pit.isPresent()) PIT stops at the first check that fails, so its mutants count only for that task.@endif</p>
</section>
