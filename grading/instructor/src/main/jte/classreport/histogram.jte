@import gossipkit.grading.instructor.cohort.Scores
@import gossipkit.grading.report.html.Share
@import java.util.function.Function

@param Scores scores
@param Function<Scores.Bin, String> from
@param String idPrefix

<ol class="histogram">
@for(var bin : scores.histogram())
<li><span class="hidden">from ${from.apply(bin)}:</span><span class="number count" data-bin="${idPrefix}${bin.from()}">${bin.count()}</span><span class="hidden">, of which ${bin.passed()} passed</span><span class="column" aria-hidden="true"><span style="height: ${Share.percent(bin.count(), scores.highest())}%"><span class="passed" style="height: ${Share.percent(bin.passed(), bin.count())}%"></span></span></span><span class="soft number from" aria-hidden="true">${from.apply(bin)}</span></li>
@endfor
</ol>
