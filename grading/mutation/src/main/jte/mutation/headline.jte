@import gossipkit.grading.mutation.report.InstructorReport
@import java.util.List

@param List<InstructorReport> reports

@for(String sentence : InstructorReport.headline(reports))
<p>${sentence}</p>
@endfor
@for(String problem : InstructorReport.problems(reports))
<p><strong>${problem}</strong></p>
@endfor
