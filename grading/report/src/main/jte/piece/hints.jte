@import java.util.List

@param List<String> hints

@if(!hints.isEmpty())
<div><p class="eyebrow">${hints.size() == 1 ? "Hint" : "Hints"}</p>
<ol class="hints">
@for(var hint : hints)
<li>${hint}</li>
@endfor
</ol>
</div>
@endif
