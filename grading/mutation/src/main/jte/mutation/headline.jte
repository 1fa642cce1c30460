@import gossipkit.grading.mutation.report.InstructorReport
@import java.util.List

@param List<InstructorReport> reports

@for(String sentence : InstructorReport.headline(reports))
<p>${sentence}</p>
@endfor
@for(var problem : reports.stream().flatMap(report -> report.pit().problems().stream()).distinct().toList())
<p><strong>${problem.toString()}</strong></p>
@endfor
