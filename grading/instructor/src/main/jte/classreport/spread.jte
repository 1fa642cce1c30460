@import gossipkit.grading.instructor.cohort.Spread

@param Spread spread
@param String idPrefix

<div><dt>median</dt><dd class="number" id="${idPrefix}median">${spread.median().toString()}</dd></div>
<div><dt>quartiles</dt><dd class="number"><span id="${idPrefix}lower">${spread.lower().toString()}</span> <span class="soft">and</span> <span id="${idPrefix}upper">${spread.upper().toString()}</span></dd></div>
<div><dt>minimum</dt><dd class="number" id="${idPrefix}minimum">${spread.minimum().toString()}</dd></div>
<div><dt>maximum</dt><dd class="number" id="${idPrefix}maximum">${spread.maximum().toString()}</dd></div>
<div><dt>mean</dt><dd class="number" id="${idPrefix}mean">${spread.mean().toString()}</dd></div>
