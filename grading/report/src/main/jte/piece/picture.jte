@import gossipkit.grading.core.diagram.Drawing

@param Drawing drawing
!{var steps = drawing.steps();}

<svg class="${drawing.isForPhone() ? "narrow" : "wide"}" width="${drawing.width()}" height="${drawing.height()}" viewBox="0 0 ${drawing.width()} ${drawing.height()}" role="group" aria-label="Space-time diagram, time downwards">
<text class="when" x="60" y="14">${drawing.diagram().unit()}</text>
@for(var line : drawing.lifelines())
<text class="member" x="${line.x()}" y="14">${line.name()}</text>
<path class="life" d="${line.path()}"/>
@endfor
@for(var path : drawing.timerPaths())
<path class="timer" d="${path}"/>
@endfor
@for(var gap : drawing.gaps())
<text class="when" x="60" y="${gap.y() + 4}">⋯</text><text class="said" x="92" y="${gap.y() + 4}">${gap.text()}</text>
@endfor
@for(int row = 0; row < steps.size(); row++)
@template.piece.step(step = steps.get(row), row = row, withTexts = !drawing.isForPhone())
@endfor
@for(var printed : drawing.printed())
<text class="when" x="60" y="${printed.y() + 4}">${printed.line().at()}</text><text class="printed" x="84" y="${printed.y() + 4}">&gt; ${printed.line().text()}</text>
@endfor
</svg>
