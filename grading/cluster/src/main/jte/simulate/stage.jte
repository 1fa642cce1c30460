<section class="stage" id="stage" aria-label="The cluster">
<canvas id="ring" aria-hidden="true"></canvas>
<div id="members" role="group" aria-label="Members: go from one to the next with the arrow keys, Enter pins"></div>
<p class="clock"><strong id="clock" class="number">0.000 s</strong><span id="round" class="number"></span></p>
<ul class="legend" id="legend-members" aria-label="What the members are"></ul>
<ul class="legend" id="legend-view" aria-label="How this member sees the others" hidden></ul>
<ul class="legend messages" id="legend-messages" aria-label="Messages"></ul>
<template id="sample"><b class="sample"><svg viewBox="0 0 28 14" aria-hidden="true"><path/></svg></b></template>
</section>
