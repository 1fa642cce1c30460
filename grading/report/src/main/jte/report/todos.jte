@import java.util.Map

@param Map<String, Long> todos

<section class="card stack" aria-labelledby="todos">
<h2 id="todos">Not written yet</h2>
<p class="soft">Where the checks stop.</p>
<ul class="plain">
@for(var todo : todos.entrySet())
<li class="row"><span class="quoted">${todo.getKey()}</span><span class="soft">stops ${todo.getValue()} ${todo.getValue() == 1 ? "check" : "checks"}</span></li>
@endfor
</ul>
</section>
