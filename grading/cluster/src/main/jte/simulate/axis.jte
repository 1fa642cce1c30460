@param String informed

<section class="axis" aria-label="Time">
<div class="controls" role="toolbar" aria-label="Playing">
<button type="button" id="to-last-round" title="Shift ←">« round</button>
<button type="button" id="to-last-event" title="←">‹ event</button>
<button type="button" id="play" title="space">Play</button>
<button type="button" id="to-next-event" title="→">event ›</button>
<button type="button" id="to-next-round" title="Shift →">round »</button>
<label class="speed">Speed <select id="speed">
<option value="0.02">0.02×</option>
<option value="0.1">0.1×</option>
<option value="0.2">0.2×</option>
<option value="0.5">0.5×</option>
<option value="1" selected>1×</option>
<option value="2">2×</option>
<option value="5">5×</option>
<option value="10">10×</option>
<option value="20">20×</option>
</select></label>
<label class="find">Member <select id="member"><option value="">the whole cluster</option></select></label>
</div>
<div class="tracks" id="tracks">
<canvas id="marks" class="marks" aria-hidden="true"></canvas>
<input type="range" id="time" min="0" value="0" step="1" aria-label="Time">
<figure class="chart"><figcaption><span>${informed} <b id="right-now" class="number"></b></span></figcaption><div class="plot"><p class="y-axis number"><span id="right-most"></span><span>0</span></p><canvas id="right" aria-hidden="true"></canvas></div></figure>
<figure class="chart"><figcaption><span><span id="load-what">messages a round</span> <b id="sent-now" class="number"></b></span><span><i class="lost">■ lost</i> <b id="lost-now" class="number"></b></span></figcaption><div class="plot"><p class="y-axis number"><span id="load-most"></span><span>0</span></p><canvas id="load" aria-hidden="true"></canvas></div></figure>
<figure class="chart" id="curves"><figcaption></figcaption><div class="plot"><p class="y-axis number"><span id="curve-most"></span><span>0</span></p><canvas id="curve" aria-hidden="true"></canvas></div></figure>
<div class="cursor" id="cursor" aria-hidden="true"></div>
</div>
</section>
