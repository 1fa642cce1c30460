@import gossipkit.grading.core.result.Suspects.SourceLine
@import gossipkit.grading.report.html.SuspectsView
@import java.util.List

@param SuspectsView view
@param List<SourceLine> lines

@for(var line : lines)
!{int rank = view.rank(line.place());}
@if(rank > 0)
<div class="line suspect" id="suspect-${rank}"><span>${line.place().line()}</span><code><mark>${line.text()}</mark></code><b>guess ${rank}</b></div>
@else
<div class="line"><span>${line.place().line()}</span><code>${line.text()}</code></div>
@endif
@endfor
