@import java.util.List

@param List<String> notes
@param String about

<section class="card stack about" aria-labelledby="about">
<h2 id="about">About this run</h2>
@if(!notes.isEmpty())
<ul class="plain notes">
@for(var note : notes)
<li class="quoted">${note}</li>
@endfor
</ul>
@endif
<p class="soft">${about}</p>
<p class="soft">Keys: space plays and pauses; ← and → go to the previous and next event, or with Shift to the previous and next round; N and P go to the next and previous mark; + and − change the speed; Home and End go to the start and the end; Escape clears the selection.</p>
<p class="soft">Messages take only a few milliseconds. To see them travel, choose the speed 0.02×. The link in the address bar keeps time, speed and member.</p>
</section>
