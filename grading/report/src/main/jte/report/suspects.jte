@import gossipkit.grading.report.html.SuspectsView
@import gossipkit.grading.report.text.SuspectsText

@param SuspectsView view

<div class="suspects"><p class="eyebrow">Suspicious lines</p>
<p>${SuspectsText.GUESS}</p>
<ol class="hints">
@for(var method : view.suspects().byMethod().entrySet())
<li>in <strong class="quoted">${method.getKey()}</strong>:
@for(var place : method.getValue())
@if(view.files().isEmpty())
<span class="mono">${SuspectsText.name(place)}</span>
@else
<a class="mono quoted" href="#suspect-${view.rank(place)}">${SuspectsText.name(place)}</a>
@endif
@endfor
</li>
@endfor
</ol>
@for(var file : view.files())
<p class="mono quoted file">${view.title(file)}</p>
<div class="source">
@for(var stretch : view.stretches(file))
@if(stretch.open())
@template.report.source(view = view, lines = stretch.lines())
@else
<details><summary>${stretch.range()}</summary>
@template.report.source(view = view, lines = stretch.lines())
</details>
@endif
@endfor
</div>
@endfor
</div>
