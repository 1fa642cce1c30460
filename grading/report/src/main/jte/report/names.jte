@import java.util.List

@param String heading
@param List<String> names

@if(!names.isEmpty())
<div class="names soft">
<p>${heading}: ${names.size()}</p>
<ul>
@for(var name : names)
<li>${name}</li>
@endfor
</ul>
</div>
@endif
