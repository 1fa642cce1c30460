@import gossipkit.grading.mutation.Origin
@import gossipkit.grading.report.html.Tone
@import java.util.List

@param List<Origin> origins

@if(!origins.isEmpty())
<span class="badge origin ${Origin.areAllNow(origins) ? Tone.GOOD.css() : Tone.PLAIN.css()}">${Origin.describe(origins)}</span>
@endif
