@import gossipkit.grading.report.html.Tone
@import gossipkit.grading.mutation.ResultOrigin
@import gossipkit.grading.mutation.Score
@import java.util.List

@param Score score
@param List<ResultOrigin> origins

<span class="number">@if(score.of() > 0)<strong>${score.percent()} %</strong>@endif <span class="soft">${score.killed()} / ${score.of()}</span></span>
@template.piece.bar(part = score.killed(), whole = Math.max(1, score.of()), tone = score.killed() == score.of() ? Tone.GOOD : Tone.WARN)
@template.mutation.origin(origins = origins)
