@import gossipkit.grading.gradebook.ledger.Plural
@import gossipkit.grading.instructor.cohort.CohortPhrases
@import gossipkit.grading.instructor.cohort.LearnerTable

@param LearnerTable.Work work
@param boolean isNamed

<div class="work">
@if(isNamed)
<p class="quoted">@template.classreport.name(name = work.name(), link = work.link().orElse(null))</p>
@endif
@if(!work.failed().isEmpty())
<details><summary>${Plural.counted(work.failed().size(), "failed check", "failed checks")}</summary>
<p class="soft">${String.join(", ", work.failed())}</p>
@if(!work.likeness().isEmpty())
<p class="like">${CohortPhrases.SAME_CHECKS}: ${String.join(", ", work.likeness())}</p>
@endif
</details>
@endif
@if(work.comment().isPresent())
<details open="${!work.comment().get().text().isEmpty()}"><summary>Comment</summary>
@template.classreport.comment(field = work.comment().get(), label = "Your comment on " + work.name())
</details>
@endif
</div>
