@import gossipkit.grading.mutation.ResultOrigin
@import gossipkit.grading.report.html.Tone
@import java.util.List

@param List<ResultOrigin> origins

@if(!origins.isEmpty())
<span class="badge origin ${ResultOrigin.areAllNow(origins) ? Tone.GOOD.css() : Tone.PLAIN.css()}">${ResultOrigin.describe(origins)}</span>
@endif
