@import gossipkit.grading.mutation.report.InstructorReport

@param InstructorReport report
@param String id

<pre class="diff" tabindex="0" role="group" aria-label="The diff of ${id}">@for(String line : report.differences().get(id).diff())<span class="${line.startsWith("+") ? "added" : line.startsWith("-") ? "removed" : ""}">${line}</span>@endfor</pre>
