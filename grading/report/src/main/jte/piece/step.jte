@import gossipkit.grading.core.diagram.Step

@param Step step
@param int row
@param boolean withTexts

<g class="step${step.breaksRule() ? " breaks" : ""}" role="img" data-told data-row="${row}" data-call="${step.call()}" tabindex="${step.focusable() || !withTexts ? "0" : "-1"}"><title>${step.title()}${step.breaksRule() && !step.call().isEmpty() ? " (part of the step that fails)" : ""}@for(var field : step.fields())${"\n~ " + field.text()}@endfor</title>
<rect class="ground" x="0" y="${step.y() - 15}" width="100%" height="${step.height()}"/>
@if(step.breaksRule())
<rect class="blame" x="0" y="${step.y() - 15}" width="12" height="${step.height()}"/><text class="blame-sign" x="6" y="${step.y() + 4}">►</text>
@endif
<text class="when" x="60" y="${step.y() + 4}">${step.time()}</text>
@for(var shaft : step.shafts())
<path class="shaft ${shaft.lost() ? "lost" : ""}" d="M${shaft.fromX()} ${shaft.fromY()}L${shaft.toX()} ${shaft.toY()}"/>
@if(shaft.lost())
<path class="cross" d="M${shaft.toX() - 4} ${shaft.toY() - 4}l8 8m0-8l-8 8"/>
@else
<polygon class="head" points="${shaft.head()}"/>
@endif
@endfor
@if(step.mark().isPresent())
!{var mark = step.mark().get();}
<circle class="mark ${mark.css()}" cx="${mark.x()}" cy="${step.y()}" r="${mark.sign() == 'o' ? 4 : 8}"/>
@if(mark.sign() != 'o')
<text class="sign ${mark.css()}" x="${mark.x()}" y="${step.y() + 4}">${String.valueOf(mark.sign())}</text>
@endif
@endif
@if(step.label().isPresent())
<text class="label" x="${step.label().get().x()}" y="${step.label().get().y()}">${step.label().get().text()}</text>
@endif
@if(withTexts)
<text class="said" x="${step.textX()}" y="${step.y() + (step.timers().isEmpty() ? 4 : -2)}">${step.text()}</text>
@if(!step.timers().isEmpty())
<text class="timers" x="${step.textX()}" y="${step.y() + 11}">${step.timers()}</text>
@endif
@for(var field : step.fields())
<text class="field" x="${field.x()}" y="${field.y()}">${field.shown()}</text>
@endfor
@elseif(!step.key().isEmpty())
<text class="key" x="${step.textX()}" y="${step.y() + 4}">${step.key()}</text>
@endif
</g>
