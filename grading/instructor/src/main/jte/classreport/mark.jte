@import gossipkit.grading.core.result.Points
@import gossipkit.grading.gradebook.export.MarkSheet

@param MarkSheet marks
@param String submission

<td class="number right mark" data-value="${marks.lowestMarkOf(submission).map(Points::tenths).orElse(-1)}">${marks.marksOf(submission)}</td>
