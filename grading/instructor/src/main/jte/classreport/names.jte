@import gossipkit.grading.instructor.cohort.ClassPage
@import java.util.List

@param ClassPage page
@param List<String> submissions
@for(int i = 0; i < submissions.size(); i++)${i == 0 ? "" : ", "}<span class="quoted">@template.classreport.name(name = page.name(submissions.get(i)), link = page.links().get(submissions.get(i)))</span>@endfor